package dev.usher.gateway.control.api.operation;

import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.core.model.Permission;
import java.util.Set;
import java.util.stream.Collectors;

/// The permissions that an API operation requires. *Immutable.*
///
/// @param anonymousAllowed whether no authentication is needed
/// @param anyOf permissions of which the user needs one; empty if every user is allowed
public record OperationAccessRule(boolean anonymousAllowed, Set<Permission> anyOf) {

    public static final OperationAccessRule ANONYMOUS = new OperationAccessRule(true, Set.of());

    public static final OperationAccessRule ANY_USER = new OperationAccessRule(false, Set.of());

    public OperationAccessRule {
        anyOf = Set.copyOf(anyOf);
    }

    public static OperationAccessRule of(Permission... anyOf) {
        return new OperationAccessRule(false, Set.of(anyOf));
    }

    /// Throws a [ProblemException] unless the user is allowed.
    public void check(ApiUser user) {
        if (!anyOf.isEmpty() && anyOf.stream().noneMatch(user::hasPermission)) {
            var names = anyOf.stream().sorted().map(Permission::name).collect(Collectors.joining(" or "));
            throw new ProblemException(403, "permission_missing", user.name() + " lacks the permission " + names + ".");
        }
    }
}
