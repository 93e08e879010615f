-- The keys of a Director that have no column of their own, as a JSON object; null if all have their defaults.
alter table director add column settings text;
alter table member add column settings text;
