-- What each gateway process has measured of its listeners, as a JSON object for each part: its verdict, its senders,
-- and each span of its history. Rows outlast their process by a day.
create table gateway_overview (
  part text not null,
  gateway text not null,
  written bigint not null,
  content text not null,
  primary key (part, gateway)
);
