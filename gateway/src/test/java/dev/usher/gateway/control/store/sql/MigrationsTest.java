package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Keeps the migrations such that a released gateway can go on running on the same database.
class MigrationsTest {

    private static final Path FOLDER = Path.of("src/main/resources", SqlSchemaMigrator.MIGRATIONS_FOLDER);

    /// An older gateway inserts rows without the new columns, and knows of no new constraint.
    private static final Pattern ADDS = Pattern.compile("(?s)create table (?!.* references ).*|create index .*"
            + "|alter table \\w+ add column \\w+ (text|bigint)( not null default (\\d+|'[^']*'))?"
            + "|insert into counter .*");

    private static final Pattern APPLIED = Pattern.compile("'(V\\d+__\\w+\\.sql)', (-?\\d+),");

    @Test
    void theMigrationsOfTheLastReleaseAreUnchangedAndNewOnesAreAdditions() throws IOException {
        var dump = Files.readString(Release.LAST.fixtures().resolve("postgresql/dump.sql"));
        var released = APPLIED.matcher(dump)
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> Integer.valueOf(row.group(2))));

        assertThat(checksums("every", "postgresql", "additions")).containsAllEntriesOf(released);
        assertThat(checksums("every", "postgresql", "sqlite").keySet())
                .as("a released gateway stops reading a store with a higher schema version")
                .hasSize(SqlSchemaMigrator.LATEST_VERSION)
                .isSubsetOf(released.keySet());
    }

    @Test
    void additionsOnlyAdd() throws IOException {
        var files = files("additions");

        assertThat(files).hasSize(SqlSchemaMigrator.LATEST_ADDITION);
        for (var file : files) {
            assertThat(Files.readString(file)
                            .replaceAll("(?m)--.*$", "")
                            .strip()
                            .split(";\\s*", 0))
                    .as(file.toString())
                    .allMatch(ADDS.asMatchPredicate());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | alter table token add column tenant text not null default ''
            true  | create table pool (name text not null primary key)
            false | drop table revision
            false | alter table token rename column name to label
            false | alter table token add column tenant text not null
            false | create unique index device_address on device (address)
            false | create table pool_member (director text references director (name))
            false | update cluster set settings = '{}'
            """)
    void whatAnOlderGatewayWouldNoticeIsNoAddition(boolean adds, String statement) {
        assertThat(ADDS.matcher(statement).matches()).isEqualTo(adds);
    }

    /// As Flyway computes them; of files with the same name, the first.
    private static Map<String, Integer> checksums(String... folders) throws IOException {
        var checksums = new HashMap<String, Integer>();
        for (var folder : folders) {
            for (var file : files(folder)) {
                var checksum = new CRC32();
                Files.readAllLines(file).forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
                checksums.putIfAbsent(file.getFileName().toString(), (int) checksum.getValue());
            }
        }
        return checksums;
    }

    private static List<Path> files(String folder) throws IOException {
        try (Stream<Path> files = Files.list(FOLDER.resolve(folder))) {
            return files.toList();
        }
    }
}
