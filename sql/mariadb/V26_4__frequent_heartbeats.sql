-- True once the worker writes a heartbeat every second. Only such a worker is declared gone by others.
alter table worker add column beats_each_second boolean;
