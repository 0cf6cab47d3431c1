-- A random number that identifies the attempt which wrote the row. If a failed attempt finds its own
-- number after the rollback, the handler has committed a part of the transaction.
alter table inbox add column attempt_id bigint;
