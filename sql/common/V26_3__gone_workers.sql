-- When the worker was declared gone, by itself after a fatal error or by another one. A later heartbeat refutes that.
alter table worker add column gone_at timestamp(6) with time zone;
