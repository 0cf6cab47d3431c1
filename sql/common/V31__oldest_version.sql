-- Workers no longer allow for programs that lack migration 30.2.
update schema_compatibility set oldest_version = '30.2';
