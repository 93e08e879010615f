-- The attributes of a token, as a JSON object; null if it has none.
alter table token add column attributes text;
