package dev.usher.gateway.control.api.resource.guidance;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Rewrites the next step that a finding advises for a reader of the console. A command is replaced by the
/// console page that shows the same information, and the key of a cluster's setting by its name in the console.
/// Commands and keys stay where the step needs the gateway's machine or its configuration file. *Stateless.*
final class ConsoleWording {
    /// The phrases of a finding's next step, each with its replacement for the console. They are replaced in
    /// this order, so a phrase must come before any shorter phrase with which it begins.
    private static final List<Map.Entry<String, String>> PHRASES = List.of(
            Map.entry("usher explain --refused", "the page Explain"),
            Map.entry("usher explain", "the page Explain"),
            Map.entry("usher top --by token", "the page Senders"),
            Map.entry("usher top", "the page Senders"),
            Map.entry("usher get directors", "the page Directors"),
            Map.entry("usher get listeners", "the page Gateways"),
            Map.entry("usher get gateways", "the page Gateways"),
            Map.entry("usher get status", "the page Gateways"),
            Map.entry(
                    "usher spool status FILE says whose they are;",
                    "the incidents say whose they are. On the gateway's machine,"),
            Map.entry("usher spool status FILE", "the page Gateways"),
            Map.entry("with the page", "on the page"),
            Map.entry("usher spool export --aside", "usher spool export --aside on the gateway's machine"),
            Map.entry("access.tokens.issuers", "the cluster's JWT issuers"),
            Map.entry("the service's tls", "the service's TLS settings"),
            Map.entry("listeners and sources of the token", "for which listeners and sources the token is valid"),
            Map.entry("the cluster's access.restriction.sources or sources_file", "the cluster's allow-list"),
            Map.entry("access.deny or deny_file", "its deny list"),
            Map.entry("With a store, usher revert takes", "The page Activity can take"),
            // These pronouns become nouns, as the console shows a sentence about a sender between the
            // finding's cause and its next step.
            Map.entry("All its Directors", "All Directors of the cluster"),
            Map.entry("Check its Directors", "Check the Directors of the copy"),
            Map.entry("Check its disk", "Check the spool's disk"),
            Map.entry("Give it more memory", "Give the gateway more memory"));

    private static final Pattern SENTENCE_START = Pattern.compile("(^|\\. )the ");

    private ConsoleWording() {}

    static String of(String nextStep) {
        var text = nextStep;
        for (var phrase : PHRASES) {
            text = text.replace(phrase.getKey(), phrase.getValue());
        }
        return SENTENCE_START.matcher(text).replaceAll("$1The ");
    }
}
