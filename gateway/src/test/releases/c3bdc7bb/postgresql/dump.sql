
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE FUNCTION public.activity_stands() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'activity is only added to' using errcode = '23514';
end;
$$;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE public.activity (
    id bigint NOT NULL,
    user_name text NOT NULL,
    user_ip text NOT NULL,
    object_type text NOT NULL,
    object text NOT NULL,
    action text NOT NULL,
    description text NOT NULL,
    search text NOT NULL,
    created bigint NOT NULL
);

CREATE TABLE public.assignment (
    director text NOT NULL,
    cluster text,
    revision bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.authority (
    name text NOT NULL,
    certificate text NOT NULL,
    sealed_key text NOT NULL
);

CREATE TABLE public.closure (
    token text NOT NULL,
    gateway text NOT NULL,
    connections bigint NOT NULL
);

CREATE TABLE public.cluster (
    name text NOT NULL,
    type text NOT NULL,
    port bigint NOT NULL,
    enabled bigint NOT NULL,
    plaintext_accepted bigint NOT NULL,
    tls_enabled bigint NOT NULL,
    tls_certificate text NOT NULL,
    tls_authority text NOT NULL,
    tls_key text NOT NULL,
    restricted bigint NOT NULL,
    sources text NOT NULL,
    tokens_demanded bigint NOT NULL,
    settings text NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    tls_also_trusted text DEFAULT ''::text NOT NULL,
    CONSTRAINT cluster_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_plaintext_accepted_check CHECK ((plaintext_accepted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_port_check CHECK (((port >= 1) AND (port <= 65535))),
    CONSTRAINT cluster_restricted_check CHECK ((restricted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tls_enabled_check CHECK ((tls_enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tokens_demanded_check CHECK ((tokens_demanded = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.cluster_override (
    cluster text NOT NULL,
    enabled bigint NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT cluster_override_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.cluster_update (
    cluster text NOT NULL,
    state text NOT NULL
);

CREATE TABLE public.counter (
    kind text NOT NULL,
    value bigint NOT NULL
);

CREATE TABLE public.device (
    name text NOT NULL,
    type text NOT NULL,
    director text,
    cluster text,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    address text,
    CONSTRAINT device_check CHECK (((director IS NULL) OR (cluster IS NULL)))
);

CREATE TABLE public.director (
    name text NOT NULL,
    type text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    services text NOT NULL,
    enabled bigint NOT NULL,
    enabled_before bigint,
    delivered bigint NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    CONSTRAINT director_delivered_check CHECK ((delivered = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_before_check CHECK ((enabled_before = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_port_check CHECK (((port >= 0) AND (port <= 65535))),
    CONSTRAINT director_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.drain (
    director text NOT NULL,
    user_name text NOT NULL,
    deadline bigint NOT NULL,
    forced bigint NOT NULL,
    created bigint NOT NULL,
    CONSTRAINT drain_forced_check CHECK ((forced = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.enrolment (
    director text NOT NULL,
    digest text,
    used bigint NOT NULL,
    public_key text
);

CREATE TABLE public.estate (
    id bigint NOT NULL,
    name text NOT NULL,
    epoch bigint NOT NULL,
    CONSTRAINT estate_id_check CHECK ((id = 1))
);

CREATE TABLE public.first_user (
    id bigint NOT NULL,
    password_hash text NOT NULL,
    CONSTRAINT first_user_id_check CHECK ((id = 1))
);

CREATE TABLE public.gateway (
    name text NOT NULL,
    seen bigint NOT NULL,
    carried text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL
);

CREATE TABLE public.member (
    cluster text NOT NULL,
    "position" bigint NOT NULL,
    director text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    weight bigint NOT NULL,
    services text NOT NULL,
    zone text DEFAULT ''::text NOT NULL,
    CONSTRAINT member_port_check CHECK (((port >= 1) AND (port <= 65535)))
);

CREATE TABLE public.rollout (
    cluster text NOT NULL,
    number bigint NOT NULL,
    record text NOT NULL
);

CREATE TABLE public.rollout_ledger (
    cluster text NOT NULL,
    rollout bigint NOT NULL,
    step bigint NOT NULL,
    gateway text NOT NULL,
    requests_in bigint NOT NULL,
    streams_in bigint NOT NULL,
    handed_over bigint NOT NULL,
    failed bigint NOT NULL,
    retried bigint NOT NULL,
    possibly_duplicated bigint NOT NULL,
    longest_wait bigint NOT NULL,
    messages_in bigint DEFAULT 0 NOT NULL,
    messages_handed_over bigint DEFAULT 0 NOT NULL,
    messages_failed bigint DEFAULT 0 NOT NULL,
    messages_possibly_duplicated bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);

CREATE TABLE public.session (
    digest text NOT NULL,
    email text NOT NULL,
    csrf text NOT NULL,
    created bigint NOT NULL,
    used bigint NOT NULL
);

CREATE TABLE public.token (
    id text NOT NULL,
    cluster text NOT NULL,
    name text NOT NULL,
    digest text NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    revoked bigint,
    listeners text NOT NULL,
    sources text NOT NULL,
    last_used bigint
);

INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (1, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'CreatedDirector', 'type: managed', 'type: managed
m-1
ci@example.com', 1798328477108);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798328478825);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798328480334);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798328482195);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798328484031);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798328486077);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798328567755);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798328569204);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1798328613441);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1798328622756);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1798328629534);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1798328637007);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1798328637781);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (fafcbd417326b239d02b8adf98a8aeb3); expires: never', 'created token valid (fafcbd417326b239d02b8adf98a8aeb3); expires: never
managed
ci@example.com', 1798328641112);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (405d0c799603f107f903cd385a6c7adc); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (405d0c799603f107f903cd385a6c7adc); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798328642020);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (f67e7243db7eb365cd31bab1a111672d); expires: 2027-12-26T23:44:02.394Z', 'created token revoked (f67e7243db7eb365cd31bab1a111672d); expires: 2027-12-26t23:44:02.394z
managed
ci@example.com', 1798328642516);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (f67e7243db7eb365cd31bab1a111672d)', 'revoked token revoked (f67e7243db7eb365cd31bab1a111672d)
managed
ci@example.com', 1798328643629);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (62775442ed8c41e50263b102f26b8ca8)', 'revoked token leaked (62775442ed8c41e50263b102f26b8ca8)
declared
ci@example.com', 1798328648197);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798328649647);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798328650842);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798328652233);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798328653337);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798328654012);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2026-12-26T23:44:15.508Z', 'deadline for requests in flight: 2026-12-26t23:44:15.508z
m-1
ci@example.com', 1798328654767);

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBujCCAWCgAwIBAgIPXIqsEwCMKl5WmFxkIacoMAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSBlNmJlMjJkMC03MGY5LTQ4ZTMtYmQ5MC04ZDFk
Njg3NjIxMmYwHhcNMjYxMjI2MjMzNTM0WhcNMzYxMjI1MjM0MDM0WjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgZTZiZTIyZDAtNzBmOS00OGUzLWJkOTAtOGQxZDY4
NzYyMTJmMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEEgKnhhupoHUTE86dMaIw
FQwZpiyj+tFO4YZE/D7EqP9te/f+AUf2BMjNZusWRcWjrliq5INv30OsV6Jh4GoA
NqNFMEMwDgYDVR0PAQH/BAQDAgEGMBIGA1UdEwEB/wQIMAYBAf8CAQAwHQYDVR0O
BBYEFI2jq5eF9IDBp/ElV0MFXXq9RAiFMAoGCCqGSM49BAMCA0gAMEUCIQD6eKtR
YYDT3oKHkRDzWpfxVKBMpdMcrUqvxhvMHxI+jQIgTjft3b66+lJbA3cBzQV/cM5O
LFbCZ7m/6QYkfgUk4V4=
-----END CERTIFICATE-----
', 'AdkSCQIqWotjFVuA5lw9cHKfGUWE9HM9l36S8IMvJdVt94qqEbC19eoQ4YTzgxcvYDAzPXzgummsCchEP/SbiYwtGjPafk86q2Z4mXbvGqZZ/iRt3OBzehlO++maGlxa');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgjCCASigAwIBAgIPR8dVREwIaQCn6KHrWTstMAoGCCqGSM49BAMCMCAxHjAc
BgNVBAMMFVVzaGVyIGNsdXN0ZXIgbWFuYWdlZDAeFw0yNjEyMjYyMzM3NDdaFw0z
NjEyMjUyMzQyNDdaMCAxHjAcBgNVBAMMFVVzaGVyIGNsdXN0ZXIgbWFuYWdlZDBZ
MBMGByqGSM49AgEGCCqGSM49AwEHA0IABK8BZpqUqIvDamK25npvNneCHLa1VVkd
lB09Q7bSjvWANTXHP8viQ5Dn+xgQi+cZatyZZFB1Gq4KICbiwS7rCq+jRTBDMBIG
A1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0GA1UdDgQWBBQoDAtC
6tC/Mo7YTRM+bbezcjnyKTAKBggqhkjOPQQDAgNIADBFAiBWvDAENxHz/evZOwDt
kusjTdCw5787jWXa/azKKJ3jsAIhAMJq0UWTUGFKNEKza8BUwY9rdTW+vzQos2Rx
eVj4tCRP
-----END CERTIFICATE-----
', 'ASWeN3mMsOIsWI4JPN5EFRp78x33gHSo9ovAnPLUwgW4VjxUsM2GoB4dXGN2X0Ik4wiTbf2jHqJvpsEZO8jb8trQ/ofJx1gbijfyEP1hcAEG9t4SJB/Qa65kbi66Xjrs');

INSERT INTO public.closure (token, gateway, connections) VALUES ('f67e7243db7eb365cd31bab1a111672d', 'edge 65ba9936', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('62775442ed8c41e50263b102f26b8ca8', 'edge 65ba9936', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798328567305, '');
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhjCCASygAwIBAgIUOx+xwbeWuXpvHaeuco4XyAeIwCUwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNjEyMjYyMzQyNDdaGA8yMTI2MTIwMjIzNDI0
N1owDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEBI
bIv9PWZbl5iAPOuXFYEwWwY/p/V2Jap0yoZtKDO0NfCya8RuNpZq8xiDNwEOlLte
xWSfKb3bD8aDvn+KNU6jZDBiMB0GA1UdDgQWBBTb3YjZiX4blJut9MJ0VpN1xe42
OjAfBgNVHSMEGDAWgBTb3YjZiX4blJut9MJ0VpN1xe42OjAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIgRxznINZmJXki
xEDdiOcdYqNfnLOBOlAQWMe5+EUN7ocCIQCx3VngqplRF2WbtINifcvW6d8NRa+B
pWObNhjUOzTwxw==
-----END CERTIFICATE-----
', '', 'Ab233MdomP+6hUSIetUTMzNP+WZv9lmeELfqqWA+MAB42Fdxm02RTMsBrbvuKPufq5DnyeezAFsziIrkHQHJLO3+vdpRF3hvd367wcREd//rmXczFYX0daZWkfr13k6cyWOvGruZJE1vKiPCnO/YsmpD2pq79g9hQF9NNrWr8WOLRhno0tnEeobj0Kd9Fj5jidm/bt6evFca557suDqjbP9FjeIwLUXmlWsBBhH3Ac7dfqgeZe7+N3DKV01zHTTIZdqL86JCSOIW8gBdQZQwtk9BbDZmJyna7AQkF/OmeOLTxGfBEkhzzr0pzlaw3n59xjg5cYk/VljxqyfIIjlbLDA5NrWnb3vwQfEn0L2P', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"token","slow_start":"30s","rebalance":{"automatic":true,"percent_per_second":2,"delay":"20s","grace":"30s"}},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"h2c","tls":{"enabled":false}}},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","time_zone":"UTC","drain_timeout":"1m","health_timeout":"5m","soak":"1m","canary":0,"allow_version_skip":false}}', 1, 1798328568538, '');

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1798328570379,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1798328614559,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 6405825147452170);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 5);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 8);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 10);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('activity', 24);
INSERT INTO public.counter (kind, value) VALUES ('directors', 15);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798328653159, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798328653810, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798328476315);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798328478547);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798328479888);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798328481890);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798328483655);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798328485535);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798328650488);

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798328655508, 0, 1798328654675);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:344d540518ae9c1509bdba2037daf92cbd8cd23711d20d98f1964d7bb3922435', 1798328557059, 'sha256:eb55dc0e3acfd97eba34233f5deee80d9762607d851486630c6f402ffbf3e598');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:41da76d5ff1b0150aa5b1e29693becbee171c8152a371fefa0aca50c4e61c37c', 1798328559024, 'sha256:243dfe44565872815d30588b36ba26026c57bea8c57c2c43d1c79e676089a22e');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:0126e8eb0ebce528c947b1f751e61e963311b20dcccec62e647784b0c44a52fe', 1798328559139, 'sha256:dd4cdcb3ca5b43d41e900e95a348ba1160a1fdaf387f3bc99c63b51494cb88f6');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:5477dc02e7021ea9c626d7d41d92c2658b4a0f6e3ca5010111f26ef31bc1ee2f', 1798328559231, 'sha256:238d3bab52b9f8abfffcedec980c579546f400f0baf1d50a0e18fce6cdaae039');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:3df30d283bee372b7f11297f60ae3298842b4d036d95c9d75932fa4f08801c05', 1798328559388, 'sha256:f089061366c516bc229365694b3c8d1f57202c5b7f1ae240440cc9c71f8e4eec');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:02e7e19b900882190e1271d89e1da9b5af8bfd01ee886b7ee3a941a03c54a053', 1798328559532, 'sha256:d142cf0d43adc366cd2bb6dd1d4c46935f5a12e8c499a01f2ab2be7c2b44c998');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:be611de8d1136f6e5523777b0554bb1b9b6c0850fa04b0ce6b6bed937dbfae05', 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, 'e6be22d0-70f9-48e3-bd90-8d1d6876212f', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$9SibSpmGWAOXszX7WbkUGw$oR8frkXgnbITu2IcfyrbCfQXCKi7U9UVVhUUHYNxeq8');

INSERT INTO public.gateway (name, seen, carried, address) VALUES ('edge 8d7b5159', 1798328444023, '', '127.0.0.1:8482');
INSERT INTO public.gateway (name, seen, carried, address) VALUES ('edge 65ba9936', 1798328664174, '', '127.0.0.1:8482');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 50, '{"http":901}', 'eu-1a');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '');

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1798328612231,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798328614559,"state":"DONE","since":1798328622478,"unconfirmed_gateways":[],"problem":"","output":""},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798328623142,"state":"DONE","since":1798328629229,"unconfirmed_gateways":[],"problem":"","output":""},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798328630128,"state":"DONE","since":1798328636929,"unconfirmed_gateways":[],"problem":"","output":""}],"reason":"","ended":1798328637432}');

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2026-12-26 23:40:27.751275', 349, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2026-12-26 23:40:28.416698', 60, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2026-12-26 23:40:28.571567', 54, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2026-12-26 23:40:28.705431', 32, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2026-12-26 23:40:28.824726', 23, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2026-12-26 23:40:28.950227', 95, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2026-12-26 23:40:29.138464', 42, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2026-12-26 23:40:29.248226', 41, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2026-12-26 23:40:29.360075', 23, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2026-12-26 23:40:29.433612', 49, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2026-12-26 23:40:29.518019', 65, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2026-12-26 23:40:29.664848', 66, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2026-12-26 23:40:29.787243', 18, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('fafcbd417326b239d02b8adf98a8aeb3', 'managed', 'valid', 'sha256:98655373ef546fa328de9a601cfcfc95c902a87e53ed23218b8d21fbf2bd2d20', 1798328640739, NULL, NULL, '[]', '[]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('405d0c799603f107f903cd385a6c7adc', 'managed', 'scoped', 'sha256:25daa811035fbcbd3f0d995f3f8e81759a4957c0852539a4c10433555227f272', 1798328641624, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('f67e7243db7eb365cd31bab1a111672d', 'managed', 'revoked', 'sha256:1e9c4afbc1d77d9161c194f1ed36459268778dd89e817f6c95db760ad0421403', 1798328642394, 1829864642394, 1798328643531, '[]', '[]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('62775442ed8c41e50263b102f26b8ca8', 'declared', 'leaked', 'sha256:62775442ed8c41e50263b102f26b8ca82394cdd9a8be5a0e0abfd08a8a231471', 1798328647931, NULL, 1798328647931, '[]', '[]', NULL);

ALTER TABLE ONLY public.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.assignment
    ADD CONSTRAINT assignment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.authority
    ADD CONSTRAINT authority_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.closure
    ADD CONSTRAINT closure_pkey PRIMARY KEY (token, gateway);

ALTER TABLE ONLY public.cluster_override
    ADD CONSTRAINT cluster_override_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.cluster_update
    ADD CONSTRAINT cluster_update_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.counter
    ADD CONSTRAINT counter_pkey PRIMARY KEY (kind);

ALTER TABLE ONLY public.device
    ADD CONSTRAINT device_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.director
    ADD CONSTRAINT director_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.enrolment
    ADD CONSTRAINT enrolment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.estate
    ADD CONSTRAINT estate_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.first_user
    ADD CONSTRAINT first_user_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_key UNIQUE (director);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (cluster, "position");

ALTER TABLE ONLY public.rollout_ledger
    ADD CONSTRAINT rollout_ledger_pkey PRIMARY KEY (cluster, rollout, step, gateway);

ALTER TABLE ONLY public.rollout
    ADD CONSTRAINT rollout_pkey PRIMARY KEY (cluster, number);

ALTER TABLE ONLY public.schema_history
    ADD CONSTRAINT schema_history_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_digest_key UNIQUE (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_pkey PRIMARY KEY (id);

CREATE INDEX activity_action ON public.activity USING btree (action, created, id);

CREATE INDEX activity_object ON public.activity USING btree (object, created, id);

CREATE INDEX activity_type ON public.activity USING btree (object_type, created, id);

CREATE INDEX cluster_folded ON public.cluster USING btree (lower(name));

CREATE INDEX director_folded ON public.director USING btree (lower(name));

CREATE UNIQUE INDEX enrolment_digest ON public.enrolment USING btree (digest);

CREATE INDEX gateway_seen ON public.gateway USING btree (seen);

CREATE INDEX schema_history_s_idx ON public.schema_history USING btree (success);

CREATE INDEX session_created ON public.session USING btree (created);

CREATE INDEX session_used ON public.session USING btree (used);

CREATE INDEX token_cluster ON public.token USING btree (cluster, created, id);

CREATE UNIQUE INDEX token_name ON public.token USING btree (cluster, name) WHERE (revoked IS NULL);

CREATE TRIGGER activity_kept BEFORE TRUNCATE ON public.activity FOR EACH STATEMENT EXECUTE FUNCTION public.activity_stands();

CREATE TRIGGER activity_unchanged BEFORE DELETE OR UPDATE ON public.activity FOR EACH ROW EXECUTE FUNCTION public.activity_stands();

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_cluster_fkey FOREIGN KEY (cluster) REFERENCES public.cluster(name) ON DELETE CASCADE;

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_fkey FOREIGN KEY (director) REFERENCES public.director(name);

