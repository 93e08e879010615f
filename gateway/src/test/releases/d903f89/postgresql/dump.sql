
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

CREATE TABLE public.gateway (
    name text NOT NULL,
    seen bigint NOT NULL,
    carried text DEFAULT ''::text NOT NULL
);

CREATE TABLE public.member (
    cluster text NOT NULL,
    "position" bigint NOT NULL,
    director text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    weight bigint NOT NULL,
    services text NOT NULL,
    CONSTRAINT member_port_check CHECK (((port >= 1) AND (port <= 65535)))
);

CREATE TABLE public.revision (
    cluster text NOT NULL,
    number bigint NOT NULL,
    content text NOT NULL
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
ci@example.com', 1798329433990);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798329434266);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798329434456);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798329434650);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798329434897);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798329435190);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798329449986);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798329450487);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (3500fbb57bc5428fd8237d152d2c37ae); expires: never', 'created token valid (3500fbb57bc5428fd8237d152d2c37ae); expires: never
managed
ci@example.com', 1798329460383);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (34cde01d9c02d52b8bba79ac6ad85896); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (34cde01d9c02d52b8bba79ac6ad85896); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798329460579);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (5c2d143b282fd6042465f0ddefdfeec3); expires: 2027-12-26T23:57:40.634Z', 'created token revoked (5c2d143b282fd6042465f0ddefdfeec3); expires: 2027-12-26t23:57:40.634z
managed
ci@example.com', 1798329460650);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (5c2d143b282fd6042465f0ddefdfeec3)', 'revoked token revoked (5c2d143b282fd6042465f0ddefdfeec3)
managed
ci@example.com', 1798329461016);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (9b1ec8d7fc79acf1304d2c019bdb96d8)', 'revoked token leaked (9b1ec8d7fc79acf1304d2c019bdb96d8)
declared
ci@example.com', 1798329461217);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798329461353);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798329461480);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798329461596);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798329461692);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798329461765);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'until: 2026-12-26T23:57:42.912Z', 'until: 2026-12-26t23:57:42.912z
m-1
ci@example.com', 1798329461959);

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuzCCAWCgAwIBAgIPCBY/kW+Ak3vgv7hiAJilMAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSA4YTQ1OTQzYy1lY2U2LTQ5ZGQtOTI2Ni02YjM3
MjkzZTNmZTYwHhcNMjYxMjI2MjM1MjA0WhcNMzYxMjI1MjM1NzA0WjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgOGE0NTk0M2MtZWNlNi00OWRkLTkyNjYtNmIzNzI5
M2UzZmU2MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEvnIV1ltMxeL9v6IFpKZo
PFC2zv8ONY1UlUx9Lzy/3rvtgydUdlbyikRGl92b+R6pZCZzF9zFHgQimhnNtdqm
4KNFMEMwEgYDVR0TAQH/BAgwBgEB/wIBADAOBgNVHQ8BAf8EBAMCAQYwHQYDVR0O
BBYEFJpFo5IYgWpVxPSWvBI878jxRkvVMAoGCCqGSM49BAMCA0kAMEYCIQDFdHit
Ba7O2OOTGZZRd19vDZ9mv5colno6cijDt+86SAIhAP5l4aeDwAaeYo0gwwfWW1vG
bz5ipkzDwEhf78mRFGX+
-----END CERTIFICATE-----
', 'ASn7H4eKZ8Hij7j7gB3BOwLzFBkh0aGTnzEVWFjFb1gkVqsfigghtoblyUfhjPJF7lFaf470dT91H59+cMrwQQsGSDgIAtXR/SZTobrKKOLT2OBwV1geX5HaNsg8RsiY');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgzCCASmgAwIBAgIQAPMR9sXeDCDnZn2Ut2PSlTAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjYxMjI2MjM1MjMwWhcN
MzYxMjI1MjM1NzMwWjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARkcv2lHIxMak4DF35dkhiSMgqp9aDT
IvfH61sdQ5vLT6RZOGItlO/cK9ktoX+RBL2pSwBSKcQ8GVPBDWl0Mgx/o0UwQzAS
BgNVHRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBBjAdBgNVHQ4EFgQUr8lf
Goqer/ZxHfwvfKY8OUnRKCUwCgYIKoZIzj0EAwIDSAAwRQIhAIoq5vai12GRzI46
ivpQywy4nZYgYTBnvNEbc9qnOtXOAiARf48VNSsIF5c6ZQX/zfkxDJsh1BuaEKu7
S65mWc/VdQ==
-----END CERTIFICATE-----
', 'AYuXYOXKyGmRVtiMb51gmFpLxcp/+LV3SlWJ/mm0M7VV586HNQjXauvlUyb86NcrE6Xw7fl28YlYZ617tOTgl/UW6Imd7tT3p/7gopDKOUDSnSea1NqAxrO5WYggtW04');

INSERT INTO public.closure (token, gateway, connections) VALUES ('5c2d143b282fd6042465f0ddefdfeec3', 'edge', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('9b1ec8d7fc79acf1304d2c019bdb96d8', 'edge', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798329449878);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhzCCASygAwIBAgIUEklcdlzter+j8b6/glwpBZiQeCcwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNjEyMjYyMzU3MzBaGA8yMTI2MTIwMjIzNTcz
MFowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABMxQ
Kay5c5w9aKeBBfBRat7vVYBmesrBIAuJb11aM9HgeBYH+a8ThajUS+EKmVuf//Dg
6XWJwW3fBIzP7ORsbf6jZDBiMB0GA1UdDgQWBBTuBDn5SMl1lJSbRt77AW8WIuLh
zzAfBgNVHSMEGDAWgBTuBDn5SMl1lJSbRt77AW8WIuLhzzAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhANOm8CLDh6sn
QItsVRyPXIwkHSDkM1wHRaCBDWnnbFtPAiEA3VoTLoiRWQ3ekbQP7DZ1nwO16vKh
2t1AfDgSVcEvyZg=
-----END CERTIFICATE-----
', '', 'AcHo5CrSdVDGJlL4Z6E/HrzybqA4DhxlwrwA6IH50bzn9RyGdRs7qdjPl/caKEZl66Gj5e65RU8YvYu94Q1XbTwVGUiISkzExfrjLCok/tzLZeyEau8CqaiRWcSB/3eaj2Hb6sjRheKsDD4MoiQFFjEerhOX5BBuJUb/TXhzUiXz85UhYB6f9nywgEcAKUFLTBVzMlwFpSkUC2XhVdfHX9yJyTH0fAnbZJnnIS8qn7NXhK9/kfQndmb+1QWq9DEnWYrQsnLr5k0Htjn07bFkqHNw3eXWUpR3uWkQHH4T1/1/OuoOM1EwiI+jxq9UTdImnRMv6Xy/RAG06U8JZrZrOTYaf4p9O+zaSJJq7aTu', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1798329450230);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.counter (kind, value) VALUES ('tokens', 5);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 3);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('activity', 19);
INSERT INTO public.counter (kind, value) VALUES ('directors', 15);

INSERT INTO public.device (name, type, director, cluster, revision, created) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798329461677);
INSERT INTO public.device (name, type, director, cluster, revision, created) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798329461751);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798329433941);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798329434256);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798329434412);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798329434615);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798329434838);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798329435119);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798329461449);

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798329462912, 0, 1798329461934);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:931103d5f3e117ff50d09853a703002692e11f375a71d3b6241b58d3501c9704', 1798329444816, 'sha256:50681491ca6480256c2d8ade2527c772e72f795c7215851db8326b9a5390cfff');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:c99bc280eba726364a81a17d2ac5b9ef22a975b09e1248dcfc0baa13f16e68db', 1798329446447, 'sha256:a8a036e0948ec84ee6aa57729d26ca4cae45d3006657c86f00ea3673cbcd98a4');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:02ac6039a57a6d6c76214e31f75083b3cc560ae0e6abb5a0210bfe50df666a61', 1798329446633, 'sha256:ebc3a0c757cb6268ab77042a496056c7188d4ff52ed2e90cfb9480f0a08bca06');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:9eb7ab80643cb2c686ed6875f59e0479ced6af095cd40a37739956b040e696e7', 1798329447022, 'sha256:d0c5acca33a657746d9152c20b011f4c16af03fed0b65fffa36c894b32f84510');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:fdd1c1679e0dbe34d0ea8889e247c0967a408768775ea203632f335c759a755a', 1798329447445, 'sha256:abb517db71db064aa68d42dfc7226001dec336791de295b583c940ffd7a37993');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:c9504a898126ca16f705eb2c75c5a5a25601307979f453d200d5cb221935cd0d', 1798329447509, 'sha256:a4091731eb243d5dd03cbebd91e7b36cd5e878ce7fc370e6c0c45961fb54d221');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:d4665df32e137449010a76f24ac4003e2cfbbb41de5924ac6d77e3f338893a38', 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '8a45943c-ece6-49dd-9266-6b37293e3fe6', 1);

INSERT INTO public.gateway (name, seen, carried) VALUES ('edge', 1798329461558, '');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}');

INSERT INTO public.revision (cluster, number, content) VALUES ('managed', 1, 'sha256:b257ef7e8ca98b739ec13244aa7d08463d4a380ef95e1b9a123df161dcfb05d3');

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2026-12-26 23:57:03.132547', 322, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2026-12-26 23:57:03.579063', 23, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2026-12-26 23:57:03.660717', 38, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2026-12-26 23:57:03.740048', 25, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2026-12-26 23:57:03.81347', 15, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('3500fbb57bc5428fd8237d152d2c37ae', 'managed', 'valid', 'sha256:79e1f82867c1c312ccc8eaf39caed4ab3df22e261637c89e01d9f5e98a57b3db', 1798329460154, NULL, NULL, '[]', '[]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('34cde01d9c02d52b8bba79ac6ad85896', 'managed', 'scoped', 'sha256:20bf04c1195c37adc9b80c93ce5f8f0aeb2f68a9bf632b2727f558cc5aabafac', 1798329460510, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('5c2d143b282fd6042465f0ddefdfeec3', 'managed', 'revoked', 'sha256:0bbb149312f9e1178cc645c425bb6ac7b37880d97ff26eaa7e07e0f2200afa86', 1798329460634, 1829865460634, 1798329460981, '[]', '[]', NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used) VALUES ('9b1ec8d7fc79acf1304d2c019bdb96d8', 'declared', 'leaked', 'sha256:9b1ec8d7fc79acf1304d2c019bdb96d8f65aee8a9f959ea53096467a73c1aec1', 1798329461207, NULL, 1798329461207, '[]', '[]', NULL);

ALTER TABLE ONLY public.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.authority
    ADD CONSTRAINT authority_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.closure
    ADD CONSTRAINT closure_pkey PRIMARY KEY (token, gateway);

ALTER TABLE ONLY public.cluster_override
    ADD CONSTRAINT cluster_override_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (name);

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

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_key UNIQUE (director);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (cluster, "position");

ALTER TABLE ONLY public.revision
    ADD CONSTRAINT revision_pkey PRIMARY KEY (cluster);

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

