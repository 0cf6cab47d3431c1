-- Null for older workers, which acknowledge messages without recording their queue offsets.
alter table worker add column records_offsets boolean;
