package dev.usher.gateway.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the sets of top-level classes in one package that all reach each other.
final class ClassCycles {
    private final Map<String, Set<String>> uses = new TreeMap<>();

    ClassCycles(JavaClasses classes) {
        for (var type : classes) {
            var used = uses.computeIfAbsent(topLevelName(type), _ -> new HashSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> target.getPackageName().equals(type.getPackageName()))
                    .forEach(target -> used.add(topLevelName(target)));
        }
    }

    List<List<String>> largerThan(int classes) {
        var reached = new TreeMap<String, Set<String>>();
        uses.keySet().forEach(name -> reached.put(name, reach(name, new TreeSet<>())));
        return reached.keySet().stream()
                .map(name -> reached.getOrDefault(name, Set.of()).stream()
                        .filter(other -> reached.getOrDefault(other, Set.of()).contains(name))
                        .toList())
                .filter(cycle -> cycle.size() > classes)
                .distinct()
                .toList();
    }

    private Set<String> reach(String name, Set<String> reached) {
        if (reached.add(name)) {
            uses.getOrDefault(name, Set.of()).forEach(used -> reach(used, reached));
        }
        return reached;
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }
}
