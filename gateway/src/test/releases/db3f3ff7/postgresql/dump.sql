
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
    growth text,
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
    settings text,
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

CREATE TABLE public.drain_command (
    director text NOT NULL,
    given bigint NOT NULL,
    process text NOT NULL,
    activity bigint NOT NULL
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
    address text DEFAULT ''::text NOT NULL,
    settings_level bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.gateway_overview (
    part text NOT NULL,
    gateway text NOT NULL,
    written bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.gateway_report (
    gateway text NOT NULL,
    written bigint NOT NULL,
    report text NOT NULL
);

CREATE TABLE public.gateway_traffic (
    step bigint NOT NULL,
    gateway text NOT NULL,
    traffic text NOT NULL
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
    settings text,
    CONSTRAINT member_port_check CHECK (((port >= 1) AND (port <= 65535)))
);

CREATE TABLE public.retired_token (
    digest text NOT NULL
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

CREATE TABLE public.schema_additions (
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
    last_used bigint,
    attributes text,
    bytes_per_second bigint,
    replaced_by text
);

CREATE TABLE public.token_traffic (
    digest text NOT NULL,
    requests bigint NOT NULL,
    bytes bigint NOT NULL,
    senders text NOT NULL
);

INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (1, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'CreatedDirector', 'type: managed', 'type: managed
m-1
ci@example.com', 1798630687280);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798630688182);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798630688977);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798630689900);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798630691115);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798630692528);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798630770982);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798630773580);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1798630827989);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1798630833585);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1798630838357);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1798630842984);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1798630843201);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (5f91e8fffabc56ac87f2a3aad9bbf913); expires: never', 'created token valid (5f91e8fffabc56ac87f2a3aad9bbf913); expires: never
managed
ci@example.com', 1798630844326);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (18b4f59b71c3860080152bb2234f6948); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (18b4f59b71c3860080152bb2234f6948); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798630844706);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (8fc97d5e6da5bf3efed3256ee7117f3f); expires: 2027-12-30T11:40:44.887Z', 'created token revoked (8fc97d5e6da5bf3efed3256ee7117f3f); expires: 2027-12-30t11:40:44.887z
managed
ci@example.com', 1798630844909);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (8fc97d5e6da5bf3efed3256ee7117f3f)', 'revoked token revoked (8fc97d5e6da5bf3efed3256ee7117f3f)
managed
ci@example.com', 1798630845588);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (9582d413370c7b80f577ecb64e12b8db)', 'revoked token leaked (9582d413370c7b80f577ecb64e12b8db)
declared
ci@example.com', 1798630846644);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798630847180);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798630847559);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798630847978);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798630848280);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798630848592);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2026-12-30T11:40:49.920Z', 'deadline for requests in flight: 2026-12-30t11:40:49.920z
m-1
ci@example.com', 1798630848966);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true
pool
ci@example.com', 1798630850857);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1798630852250);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (f12c9f936e7ead975bd0fdc69ac5f4a8); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (f12c9f936e7ead975bd0fdc69ac5f4a8); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1798630852872);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (1ce68b08bb4058073f3569fa54db6e34); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-f12c9f93 (f12c9f936e7ead975bd0fdc69ac5f4a8), until 2026-12-30T11:40:54.045Z', 'rotated token acme (1ce68b08bb4058073f3569fa54db6e34); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-f12c9f93 (f12c9f936e7ead975bd0fdc69ac5f4a8), until 2026-12-30t11:40:54.045z
pool
ci@example.com', 1798630854109);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (29, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'CreatedCluster', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false
samplers
ci@example.com', 1798630854412);

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuTCCAWCgAwIBAgIPMBBEnogEPx3+FFUhjS9lMAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSA5YzFhYWIzZi1kNjZmLTRmNzUtOTZjYy0wODMy
M2E0YWIwMGIwHhcNMjYxMjMwMTEzMjQxWhcNMzYxMjI5MTEzNzQxWjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgOWMxYWFiM2YtZDY2Zi00Zjc1LTk2Y2MtMDgzMjNh
NGFiMDBiMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEiuP3T+uKeXUiy9NPdETM
gs4aC0mQSgSgfsygigQJ53UKA75hS0FW2lyMh2DSScL+fc6Y5c7KkoukJWKwKtA1
M6NFMEMwHQYDVR0OBBYEFB6oUqcW6oGPAxIE8btdcV/JxWY2MBIGA1UdEwEB/wQI
MAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMCA0cAMEQCIDfPu6LW
y7U8auPPcRQYgukgPs0q54rcVVG5GMXsngfrAiAttALTnKyZ8vpBG1I+fpxen6Al
OdHH7vpV9xnjuO/ceQ==
-----END CERTIFICATE-----
', 'AYKcJRXAXrQ26+Dcjx9AbUvPZ5gMcGM3f6JolU2n26xTOS58Wq4OVN/101DZCWSYVF4SGMFu/04D0K9ww6nkiCbccRNYZGBFc1DPRWHoGAma/UHbI8/LsQP9df2lAQsS');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgzCCASmgAwIBAgIQAI0Jrpt3BYjGkNPxqB4JUTAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjYxMjMwMTEzNDMxWhcN
MzYxMjI5MTEzOTMxWjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASiJeXycvZP6OY2Y+uKmA3ArfFufkul
v8+uMVrWe0CjneAXnLKv98v3U7yKxGU+OMPA51Ee37VbT4Nv+yNUG7YOo0UwQzAd
BgNVHQ4EFgQUvEUQWRJhpxLyNyvifR27ek6gdIIwEgYDVR0TAQH/BAgwBgEB/wIB
ADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDSAAwRQIhAM5N2e0feelKZAvC
Z8YYIaDDM+tLNFGxMggpYApFBfZlAiABWguaUJM71Sjtn//v+saGCXqW6VoGE22Y
X/0nG1s2ZA==
-----END CERTIFICATE-----
', 'AYw/ta4YjfDcEy7HJ25N5aco/qoS2Na1boLYHicRpunMv75ig6hJ8N2NCjapDs2DDB+zckQ6mL4NFgeCKaNZyT0c4fdt2y6DmZgxLVWn/yM0uHGhGCEfWpX84V457H+L');

INSERT INTO public.closure (token, gateway, connections) VALUES ('8fc97d5e6da5bf3efed3256ee7117f3f', 'edge a33a632f', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('9582d413370c7b80f577ecb64e12b8db', 'edge a33a632f', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798630770817, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhjCCASygAwIBAgIUchxmlw6Pmn2mqHaxITwV3OV4BewwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNjEyMzAxMTM5MzFaGA8yMTI2MTIwNjExMzkz
MVowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHsU
bDq4rBf9Eae62AaV8uokN3QHarkIhRxT4uK3XnQEADfKfibG23V9WRU+IyYleZkl
X9iAZWqtb/uFWSlxqwqjZDBiMB0GA1UdDgQWBBQa3U29zIZHzUYDKcoSK42sUdvz
GDAfBgNVHSMEGDAWgBQa3U29zIZHzUYDKcoSK42sUdvzGDAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIhAJYmmPeAAhyo
z4nQhQlQfp0BvGa5JN139n+1RldTYkmDAiBjbBHR3j2Hdhz87xWBPoytj1Qcons/
Zx9ybu3QCVEnRA==
-----END CERTIFICATE-----
', '', 'AZrBU2a12nh94P+4mt3mfg3v9PHclbLcpUwyHRCw/vLYgfPq3J0/yFvjj/tg7NdBQFm3h3tUVA5a+qB9PKPtDGVqWXP/KD4tssabANE/2w7Lk4Uc//2zlF4ri9bGq1wNvdDDAG3XqMqfdBGhUl53zjHwYTPVs2qHDOJdJmq/2PGLHCHtOh4rhYyWLCwokURr0xeOyX8n+QuuKzpzFVlvskEO9lXXFf34NRSOAvHX5H99m6hQtHNMXxul5Lc6v42rbFv9NkerEwmWn2/LIeSfIhwVAKE0G0vNV7dEENUFDgTZeY+EoMbK1//JG21SqekWevTpclV+U/94D0GkcwpRnmXnczzOZqf+pBgaFQs5', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1798630772094, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","panic_threshold":40,"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"ASEgWeL55g6ERKVDsbBhXgMk9qEd9uklrkNBZ6fznrJq2YEqhB0rI1rjlkUrp3UidaDyIwUl5mEzQf5WmqF/FGN/KQ=="},"X-Licence":{"secret":"AXtqE3vLmIWNWUslm9ZeZng66IX35Vv3NMyqfCIt7Tqzn9IgJ2zyZnPNsyHrjB+XSBFRyR/MmYSC6lo0aw=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false}}},"pool":true}', 1, 1798630850518, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 1, 1798630852128, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('samplers', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"trace_id","drain_linger":"20s"},"health":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}},"pool":true}', 1, 1798630854277, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1798630774723,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1798630828396,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 3834241773439836);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 8);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 7);
INSERT INTO public.counter (kind, value) VALUES ('activity', 29);
INSERT INTO public.counter (kind, value) VALUES ('directors', 18);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 13);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798630848190, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798630848476, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798630687038, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798630688018, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798630688825, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798630689745, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798630690854, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798630692247, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798630847453, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798630850518, '{"description":"Rack 7","pool":true}');
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('t-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798630854277, '{"pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798630849920, 0, 1798630848919);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1798630848919, '7e52721d-0a06-4608-9b0e-b9138fec2942', 24);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:4ff8a1fafc314b08f8549b302d05a71d5c22c4068022f0b9fafe479895dedd98', 1798630751829, 'sha256:1c720f0848d4763f9928b38763afeb522dd2fbc4c44f7623e5f3814f767a842e');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:e9ae1b50e97e9ad5b0907930850d8a07a6ce50761e5e5e753cf304fd85060017', 1798630757170, 'sha256:e71248e31271d16e8f57b9f6885f45c07fd0dec672753f50fb9f4b9d57b29c44');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:f6f988b4006e945cf51b6d2c56ee8fbc18b892ce09af49d2c882de208d382fc3', 1798630757389, 'sha256:f3ac3098d4e0be6c1bd8848ee56b70c18120f5f46fbcb77315a1f1363c2e1508');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:a8d3a82716373c4a9783859cf51b8c0e239ed039f1a927f9ce7f554ceb1c671e', 1798630757628, 'sha256:0b1d527065c68ee6fab267f3ca92bcd93e163edc1e7b972e1459953456ba5aed');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:f6514041706a0e3815440071b957f6d7e405b756f6b5d444dc859ac80412e1fc', 1798630757837, 'sha256:6a086c5d9784620a41ba3cf7eb5325ad8475e8f7b1739910a902a072c0db4ad9');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:4ac39419bb992aad59e8ca7debae3b46b7acf6e348cc2dfd404139b61e47c017', 1798630759140, 'sha256:47d87e6872eb8814dba9affd9c82cd03890ffdb069d6f4380122a31f80b96adb');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:96b3e3ff9ddb8be00f47f60c7734f44858700c21ca94ce39cf20f0e169be7a38', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('t-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '9c1aab3f-d66f-4f75-96cc-08323a4ab00b', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$P73n1QvXSTa/Kbk1utYM+Q$iH+987m6GqQKG2vNFqmCjGVqYdOqgclkGynsQmDgz/c');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 38a5f930', 1798630672178, '', '127.0.0.1:8482', 5);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge a33a632f', 1798630862266, '', '127.0.0.1:8482', 5);

INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge 38a5f930', 1798630672131, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge 38a5f930', 1798630672151, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge 38a5f930', 1798630672154, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge 38a5f930', 1798630672170, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge a33a632f', 1798630862597, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge a33a632f', 1798630862602, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge a33a632f', 1798630862603, '{"end":0,"listeners":{"agents":{"179863085":[1.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge a33a632f', 1798630862603, '{"end":0,"listeners":{"agents":{"2997718":[1.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0]}}}');

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge 38a5f930', 1798630672222, '{"version":"0.3.0-SNAPSHOT","started_at":"2026-12-30T11:37:50.095Z","failed_checks":["listeners_bound","not_shutting_down"],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"certificates":[],"connections":0,"requests":0,"messages":null,"ledger":null,"copies":[],"refusals":{}}],"spools":[],"verdict":{"state":"directors_out","severity":"warning","text":"3 of 3 Directors of declared are out: no new deliveries"}}');
INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge a33a632f', 1798630862213, '{"version":"0.3.0-SNAPSHOT","started_at":"2026-12-30T11:38:04.750Z","failed_checks":[],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"certificates":[],"connections":0,"requests":1,"messages":null,"ledger":null,"copies":[],"refusals":{}}],"spools":[],"verdict":{"state":"all_delivered","severity":"ok","text":"nothing is being lost: delivering 0.2 requests a second"}}');

INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359726171, 'edge a33a632f', 'c:managed 1 0 31744 31744 1 0 0
d:m-2 1 0 31744 31744 1 0 0
');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('samplers', 0, 't-1', '127.77.0.1', 1, 100, '{"http":901}', '', NULL);

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1798630827850,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798630828396,"state":"DONE","since":1798630833556,"unconfirmed_gateways":[],"problem":"","output":""},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798630833841,"state":"DONE","since":1798630838344,"unconfirmed_gateways":[],"problem":"","output":""},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798630838576,"state":"DONE","since":1798630842960,"unconfirmed_gateways":[],"problem":"","output":""}],"reason":"","ended":1798630843174}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2026-12-30 11:37:37.128198', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2026-12-30 11:37:37.33171', 20, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2026-12-30 11:37:37.416983', 44, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2026-12-30 11:37:37.536683', 21, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2026-12-30 11:37:37.60809', 56, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2026-12-30 11:37:37.710555', 30, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2026-12-30 11:37:37.777376', 20, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2026-12-30 11:37:37.830482', 73, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '8', 'gateway overviews', 'SQL', 'V8__gateway_overviews.sql', -998532405, 'usher', '2026-12-30 11:37:37.938713', 36, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2026-12-30 11:37:34.531025', 439, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2026-12-30 11:37:35.35774', 28, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2026-12-30 11:37:35.544884', 44, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2026-12-30 11:37:35.665412', 74, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2026-12-30 11:37:35.812026', 36, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2026-12-30 11:37:35.928735', 93, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2026-12-30 11:37:36.10525', 45, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2026-12-30 11:37:36.201565', 48, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2026-12-30 11:37:36.315329', 34, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2026-12-30 11:37:36.396013', 33, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2026-12-30 11:37:36.487949', 101, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2026-12-30 11:37:36.655139', 29, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2026-12-30 11:37:36.742111', 23, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('18b4f59b71c3860080152bb2234f6948', 'managed', 'scoped', 'sha256:51dde817d927668caa085b13e7a3d59c9ae0ff4b5e1fc44297a54af58f701345', 1798630844622, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('8fc97d5e6da5bf3efed3256ee7117f3f', 'managed', 'revoked', 'sha256:bfa2fd4ef07b24eda496f774b4754d9d6d6d603d105951f5e17175a2873e7ec1', 1798630844887, 1830166844887, 1798630845468, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('9582d413370c7b80f577ecb64e12b8db', 'declared', 'leaked', 'sha256:9582d413370c7b80f577ecb64e12b8db600c26f113122a037a63f0885c7aaf54', 1798630846596, NULL, 1798630846596, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('f12c9f936e7ead975bd0fdc69ac5f4a8', 'pool', 'acme.old-f12c9f93', 'sha256:b31bac3743e6448e3734ac6abc90edb43e11995e3e5c63c68e1847ff9589f1f4', 1798630852792, 1798630854045, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, '1ce68b08bb4058073f3569fa54db6e34');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('1ce68b08bb4058073f3569fa54db6e34', 'pool', 'acme', 'sha256:4d32fdb0e55e78c1cd35b0315142eedbec8d8dac7f8ddc65e3d5e1aacf3a853c', 1798630854045, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('5f91e8fffabc56ac87f2a3aad9bbf913', 'managed', 'valid', 'sha256:0aa659ac2200b7682f086ac43e7c658474f0e778d7e034ffea84488c0262b630', 1798630844084, NULL, NULL, '[]', '[]', 1798630862140, NULL, NULL, NULL);

INSERT INTO public.token_traffic (digest, requests, bytes, senders) VALUES ('sha256:0aa659ac2200b7682f086ac43e7c658474f0e778d7e034ffea84488c0262b630', 1, 0, '');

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

ALTER TABLE ONLY public.drain_command
    ADD CONSTRAINT drain_command_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.enrolment
    ADD CONSTRAINT enrolment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.estate
    ADD CONSTRAINT estate_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.first_user
    ADD CONSTRAINT first_user_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.gateway_overview
    ADD CONSTRAINT gateway_overview_pkey PRIMARY KEY (part, gateway);

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.gateway_report
    ADD CONSTRAINT gateway_report_pkey PRIMARY KEY (gateway);

ALTER TABLE ONLY public.gateway_traffic
    ADD CONSTRAINT gateway_traffic_pkey PRIMARY KEY (step, gateway);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_key UNIQUE (director);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (cluster, "position");

ALTER TABLE ONLY public.retired_token
    ADD CONSTRAINT retired_token_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.rollout_ledger
    ADD CONSTRAINT rollout_ledger_pkey PRIMARY KEY (cluster, rollout, step, gateway);

ALTER TABLE ONLY public.rollout
    ADD CONSTRAINT rollout_pkey PRIMARY KEY (cluster, number);

ALTER TABLE ONLY public.schema_additions
    ADD CONSTRAINT schema_additions_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.schema_history
    ADD CONSTRAINT schema_history_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_digest_key UNIQUE (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.token_traffic
    ADD CONSTRAINT token_traffic_pkey PRIMARY KEY (digest);

CREATE INDEX activity_action ON public.activity USING btree (action, created, id);

CREATE INDEX activity_object ON public.activity USING btree (object, created, id);

CREATE INDEX activity_type ON public.activity USING btree (object_type, created, id);

CREATE INDEX cluster_folded ON public.cluster USING btree (lower(name));

CREATE INDEX director_folded ON public.director USING btree (lower(name));

CREATE UNIQUE INDEX enrolment_digest ON public.enrolment USING btree (digest);

CREATE INDEX gateway_seen ON public.gateway USING btree (seen);

CREATE INDEX schema_additions_s_idx ON public.schema_additions USING btree (success);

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

