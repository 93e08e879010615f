-- The further clusters that accept a token, as a JSON list; null if there are none.
alter table token add column also_in text;
create index token_also_in on token (name) where also_in is not null;
