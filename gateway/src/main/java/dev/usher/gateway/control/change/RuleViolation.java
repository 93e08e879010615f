package dev.usher.gateway.control.change;

import java.util.Locale;

/// One error or warning about a requested change.
///
/// @param pointer a JSON pointer into the request body; empty for the whole body or if there is none
/// @param detail a text that names the field, the value and what was expected
public record RuleViolation(String pointer, Code code, String detail) {

    /// The kinds of violations, the most severe first.
    public enum Kind {
        /// The request body is not JSON.
        SYNTAX,
        /// The author may not make this change.
        PERMISSION,
        /// The request is invalid. Most warnings have this kind too.
        RULE,
        /// The request conflicts with the current state.
        CONFLICT
    }

    /// Identifies the rule. In lower case these are the API's stable error codes.
    public enum Code {
        NOT_JSON(Kind.SYNTAX),
        PERMISSION_MISSING(Kind.PERMISSION),
        UNKNOWN_KEY(Kind.RULE),
        MISSING(Kind.RULE),
        INVALID_VALUE(Kind.RULE),
        NAME_TOO_SHORT(Kind.RULE),
        NAME_FIXED(Kind.RULE),
        TYPE_FIXED(Kind.RULE),
        MEMBERS_FIXED(Kind.RULE),
        ENABLED_ELSEWHERE(Kind.RULE),
        DIRECTOR_COUNT(Kind.RULE),
        DIRECTOR_TWICE(Kind.RULE),
        DIRECTOR_UNKNOWN(Kind.RULE),
        DIRECTOR_TYPE(Kind.RULE),
        DIRECTOR_NOT_CONNECTED(Kind.RULE),
        DIRECTOR_CONFIGURED(Kind.RULE),
        ADDRESS_MISSING(Kind.RULE),
        ADDRESS_TAKEN(Kind.RULE),
        SERVICE_MISSING(Kind.RULE),
        PLAINTEXT_NOT_ACCEPTED(Kind.RULE),
        CERTIFICATE_REFUSED(Kind.RULE),
        ASSIGNED_TWICE(Kind.RULE),
        CLUSTER_UNKNOWN(Kind.RULE),
        /// A warning that a Device's traffic will not follow the change of its assigned cluster.
        TRAFFIC_NOT_STEERED(Kind.RULE),
        LISTENER_UNKNOWN(Kind.RULE),
        NOT_SELF_MANAGED(Kind.RULE),
        VERSION_NOT_ADJACENT(Kind.RULE),
        NO_UPDATE_DRIVER(Kind.CONFLICT),
        NOTHING_TO_UPDATE(Kind.CONFLICT),
        NO_ROLLOUT(Kind.CONFLICT),
        ROLLOUT_RUNNING(Kind.CONFLICT),
        NO_GROWTH(Kind.CONFLICT),
        GROWTH_RUNNING(Kind.CONFLICT),
        NAME_TAKEN(Kind.CONFLICT),
        DECLARED_IN_YAML(Kind.CONFLICT),
        DIRECTOR_IN_CLUSTER(Kind.CONFLICT),
        DEVICES_ASSIGNED(Kind.CONFLICT),
        LIMIT_REACHED(Kind.CONFLICT),
        WRITTEN_BY_NEWER_VERSION(Kind.CONFLICT),
        OLDER_GATEWAY(Kind.CONFLICT),
        NOT_REVERTIBLE(Kind.CONFLICT),
        CHANGED_SINCE(Kind.CONFLICT),
        /// A warning that the cluster's access rules admit no sender.
        NOBODY_ADMITTED(Kind.RULE),
        /// A warning that the cluster requires tokens, which the Devices of a listener cannot send.
        DEVICES_REFUSED(Kind.RULE),
        /// A warning that the sidecars accept plaintext, so that others can read and write the roster.
        READABLE_ON_THE_WAY(Kind.RULE),
        /// A warning that a setting or a change is valid, but may have an effect that was not meant.
        DOUBTFUL_POLICY(Kind.RULE),
        /// A warning that a known Device or token needs a service that the cluster lacks.
        SENDER_NOT_SERVED(Kind.RULE),
        /// A note that the cluster lacks a service on which no known sender depends. Like a warning, it
        /// rejects nothing.
        SERVICE_NOT_OFFERED(Kind.RULE);

        private final Kind kind;

        Code(Kind kind) {
            this.kind = kind;
        }

        public Kind kind() {
            return kind;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return pointer + " " + code.label() + ": " + detail;
    }
}
