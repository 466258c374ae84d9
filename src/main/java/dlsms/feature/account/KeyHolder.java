package dlsms.feature.account;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The program or device for which a key is requested, by its name or by its account's ID, {@code api:NAME}.
 *
 * @param account empty if this is its first key
 * @param isNamedById whether the request has the account's ID, as findings and lists print it
 */
record KeyHolder(String name, Optional<User> account, boolean isNamedById) {

    private static final Pattern ID_PREFIX =
            Pattern.compile("^\\s*" + MachineAccountIds.PROGRAM_PREFIX, Pattern.CASE_INSENSITIVE);

    static KeyHolder find(String input, Function<String, Optional<User>> accountById) {
        var byName = new KeyHolder(input, accountById.apply(MachineAccountIds.PROGRAM_PREFIX + input), false);
        String name = ID_PREFIX.matcher(input).replaceFirst("");
        var byId = new KeyHolder(name, accountById.apply(MachineAccountIds.PROGRAM_PREFIX + name), true);
        // An account api:api:NAME may exist, whose key a script renews under the name api:NAME.
        return name.equals(input) || byName.account.isPresent() ? byName : byId;
    }

    /** Returns the role for a request that names none. Renewing a key by the ID must not demote a running program. */
    Role defaultRole() {
        return isNamedById ? account.map(User::role).orElse(Role.STUDENT) : Role.STUDENT;
    }

    /** Returns whether the account has keys of devices, and no API key. */
    boolean isDevice() {
        List<IssuedKey> keys = account.map(user -> user.security().keys()).orElse(List.of());
        return !keys.isEmpty() && keys.stream().noneMatch(key -> key.kind().equals(IssuedKey.API));
    }
}
