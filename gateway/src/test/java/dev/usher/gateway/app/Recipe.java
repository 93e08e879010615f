package dev.usher.gateway.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// One section of a page in `docs/recipes`.
record Recipe(String title, String text) {
    private static final Pattern SECTION = Pattern.compile("(?ms)^##+ ([^\n]+)(.*?)(?=^##|\\z)");
    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w*\n(.*?)```");

    static List<Recipe> allOf(String page) throws IOException {
        return SECTION.matcher(Files.readString(Path.of("../docs/recipes", page + ".md")))
                .results()
                .map(section -> new Recipe(section.group(1), section.group(2)))
                .toList();
    }

    static Recipe of(String page, String title) throws IOException {
        return allOf(page).stream()
                .filter(recipe -> recipe.title.equals(title))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + ".md has no recipe " + title));
    }

    String firstBlock() {
        return BLOCK.matcher(text).results().findFirst().orElseThrow().group(1);
    }
}
