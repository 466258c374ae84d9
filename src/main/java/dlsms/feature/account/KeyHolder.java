package dlsms.feature.account;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The program or device for which a key is requested, by its name or by its account's ID, {@code api:NAME}.
 *
 * @param account empty if this is its first key
 */
record KeyHolder(String name, Optional<User> account) {

    private static final Pattern ID_PREFIX =
            Pattern.compile("^\\s*" + MachineAccountIds.PROGRAM_PREFIX, Pattern.CASE_INSENSITIVE);

    static KeyHolder find(String input, Function<String, Optional<User>> accountById) {
        var byName = new KeyHolder(input, accountById.apply(MachineAccountIds.PROGRAM_PREFIX + input));
        String name = ID_PREFIX.matcher(input).replaceFirst("");
        var byId = new KeyHolder(name, accountById.apply(MachineAccountIds.PROGRAM_PREFIX + name));
        // An account api:api:NAME may exist, whose key a script renews under the name api:NAME.
        return name.equals(input) || byName.account.isPresent() ? byName : byId;
    }

    /** Returns whether the account has keys of devices, and no API key. */
    boolean isDevice() {
        List<IssuedKey> keys = account.map(user -> user.security().keys()).orElse(List.of());
        return !keys.isEmpty() && keys.stream().noneMatch(IssuedKey::isApiKey);
    }
}
