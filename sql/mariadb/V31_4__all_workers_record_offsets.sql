-- Workers no longer write this column. Those of 1.2.0 stop comparing offsets beside a row in which it is null.
alter table worker alter column records_offsets set default true;
