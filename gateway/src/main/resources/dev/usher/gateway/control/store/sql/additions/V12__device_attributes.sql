-- The attributes of a Device, as a JSON object; null if it has none.
alter table device add column attributes text;
