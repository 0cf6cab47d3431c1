-- The fingerprint of the canonical form of a JSON body that has no content type. Set only if the body is not kept.
alter table inbox add column json_fingerprint varchar(64);
