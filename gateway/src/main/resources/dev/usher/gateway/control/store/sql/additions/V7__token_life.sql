-- Null for no limit.
alter table token add column bytes_per_second bigint;
-- The id of the successor of a rotated token.
alter table token add column replaced_by text;

-- By digest, as the tokens of the configuration file have no row. `senders` has lines of address and time.
create table token_traffic (
  digest text not null primary key,
  requests bigint not null,
  bytes bigint not null,
  senders text not null
);

-- Revoked and rotated tokens whose rows were deleted, so that no import brings them back.
create table retired_token (
  digest text not null primary key
);
