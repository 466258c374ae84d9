package dlsms.server.config;

import dlsms.integration.auth.RoleGroups;
import dlsms.integration.ldap.DirectorySettings;
import dlsms.server.exit.FatalCondition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the options for the university's directory. */
final class DirectoryOptions {

    private static final Pattern FAILURE_LIMIT_PATTERN = Pattern.compile("([1-9][0-9]{0,2})/([1-9][0-9]{0,3})");

    /** The options that require {@code --ldap}. */
    private static final List<NodeOption> DEPENDENT_OPTIONS = List.of(
            NodeOption.LDAP_LOGIN,
            NodeOption.LDAP_SEARCH_LOGIN,
            NodeOption.LDAP_SEARCH_PASSWORD_FILE,
            NodeOption.LDAP_FILTER,
            NodeOption.LDAP_ID,
            NodeOption.LDAP_GROUP,
            NodeOption.LDAP_STAFF,
            NodeOption.LDAP_OPERATOR,
            NodeOption.LDAP_ROLES,
            NodeOption.LDAP_NESTED_GROUPS,
            NodeOption.LDAP_CA,
            NodeOption.LDAP_WRONG_PASSWORDS);

    private final ConfigReader reader;

    DirectoryOptions(ConfigReader reader) {
        this.reader = reader;
    }

    /** Returns the LDAP settings, or empty if no directory is configured. */
    Optional<DirectorySettings> read() {
        Optional<String> url = reader.value(NodeOption.LDAP);
        if (url.isEmpty()) {
            DEPENDENT_OPTIONS.stream()
                    .filter(option -> reader.value(option).isPresent())
                    .findFirst()
                    .ifPresent(option -> {
                        throw FatalCondition.usage(option.flag() + " needs " + NodeOption.LDAP.flag());
                    });
            return Optional.empty();
        }
        try {
            return Optional.of(new DirectorySettings(
                    readServers(url.get()), readUserLookup(), readAttributeMapping(), readFailureLimit()));
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--ldap and its options: " + e.getMessage());
        }
    }

    private DirectorySettings.Servers readServers(String url) {
        return DirectorySettings.Servers.of(
                url,
                reader.value(NodeOption.LDAP_CA)
                        .map(file -> ConfigReader.requireReadablePath(NodeOption.LDAP_CA, file)));
    }

    private DirectorySettings.Lookup readUserLookup() {
        Optional<String> login = reader.value(NodeOption.LDAP_LOGIN);
        Optional<String> account = reader.value(NodeOption.LDAP_SEARCH_LOGIN);
        Optional<String> password =
                reader.readPassword(NodeOption.LDAP_SEARCH_PASSWORD_FILE, NodeOption.LDAP_SEARCH_LOGIN);
        Optional<String> filter = reader.value(NodeOption.LDAP_FILTER);
        if (login.isPresent() == (account.isPresent() || filter.isPresent())) {
            throw FatalCondition.usage("--ldap needs either --ldap-login, or --ldap-search-login or --ldap-filter");
        }
        if (account.isPresent() != password.isPresent()) {
            throw FatalCondition.usage("--ldap-search-login and --ldap-search-password-file belong together");
        }
        return login.<DirectorySettings.Lookup>map(DirectorySettings.ByLogin::new)
                .orElseGet(() -> new DirectorySettings.BySearch(
                        account.map(name -> new DirectorySettings.SearchAccount(name, password.orElseThrow())),
                        filter.or(() -> reader.value(NodeOption.LDAP_ID).map(id -> "(" + id + "={})"))
                                .orElse(NodeOption.LDAP_FILTER.defaultValue())));
    }

    private DirectorySettings.AttributeMapping readAttributeMapping() {
        return new DirectorySettings.AttributeMapping(
                reader.value(NodeOption.LDAP_ID),
                reader.value(NodeOption.LDAP_GROUP),
                reader.value(NodeOption.LDAP_STAFF),
                reader.value(NodeOption.LDAP_OPERATOR),
                reader.isEnabled(NodeOption.LDAP_NESTED_GROUPS),
                readRoleGroups());
    }

    private RoleGroups readRoleGroups() {
        return new RoleGroups(reader.value(NodeOption.LDAP_ROLES).stream()
                .flatMap(text -> Stream.of(text.split(";")))
                .map(DirectoryOptions::parseGroup)
                .toList());
    }

    private static RoleGroups.Group parseGroup(String text) {
        String expectedFormat = "ROLE=DN or ROLE@BRANCH=DN with the role desk, analyst, manager or administrator";
        return RoleGroups.Group.parse(text)
                .orElseThrow(() -> FatalCondition.usage(
                        NodeOption.LDAP_ROLES.flag() + ": '" + text + "' is not " + expectedFormat));
    }

    private DirectorySettings.FailureLimit readFailureLimit() {
        var option = NodeOption.LDAP_WRONG_PASSWORDS;
        String text = reader.value(option).orElse(option.defaultValue());
        Matcher parts = FAILURE_LIMIT_PATTERN.matcher(text);
        if (!parts.matches()) {
            throw FatalCondition.usage(option.flag() + " must be COUNT/MINUTES, such as " + option.defaultValue()
                    + ", not '" + text + "'");
        }
        return new DirectorySettings.FailureLimit(
                Integer.parseInt(parts.group(1)), Duration.ofMinutes(Integer.parseInt(parts.group(2))));
    }
}
