package dlsms.integration.auth;

import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates and verifies device keys for screens and gates. These keys are not API tokens, so other API methods don't
 * accept them. A global sign-out of a device's account invalidates all its keys. Thread-safe.
 */
public final class DeviceKeys {

    private static final int PARTS = 5;

    private final Function<UserId, List<byte[]>> secrets;

    public DeviceKeys(Supplier<byte[]> secret) {
        this(account -> List.of(secret.get()));
    }

    /** @param secrets returns an account's secrets; the first is used for signing, and all are used for verifying */
    public DeviceKeys(Function<UserId, List<byte[]>> secrets) {
        this.secrets = secrets;
    }

    /** The kinds of device. The constants' names are part of the API. */
    public enum Kind {
        SCREEN,
        GATE
    }

    /** The content of a key. */
    public record Device(Kind kind, User account, Scope place, Instant until) {}

    public String write(Device device) {
        SignedTexts texts = texts(secrets.apply(device.account().id()).getFirst());
        return texts.write(
                List.of(
                        device.kind().name(),
                        device.account().id().toString(),
                        Long.toString(device.until().getEpochSecond()),
                        device.place().branch(),
                        device.place().area()),
                signedOut(device.account()));
    }

    private static SignedTexts texts(byte[] secret) {
        return new SignedTexts(() -> secret, "device key");
    }

    private static String signedOut(User account) {
        return account.standing().signedOut().map(Instant::toString).orElse("");
    }

    /** Returns the key's device, or empty if the input is not a valid key for this device type. */
    public Optional<Device> read(String typed, Kind kind, Function<UserId, Optional<User>> accounts, Instant now) {
        String key = typed.strip();
        List<String> parts = SignedTexts.read(key);
        if (parts.size() != PARTS
                || !parts.get(0).equals(kind.name())
                || !parts.get(1).matches("[1-9][0-9]{0,8}")) {
            return Optional.empty();
        }
        return accounts.apply(new UserId(Integer.parseInt(parts.get(1))))
                .filter(account -> secrets.apply(account.id()).stream()
                        .anyMatch(secret -> texts(secret).isSigned(key, signedOut(account))))
                .map(account -> new Device(
                        kind,
                        account,
                        new Scope(parts.get(3), parts.get(4)),
                        Instant.ofEpochSecond(Long.parseLong(parts.get(2)))))
                .filter(device -> now.isBefore(device.until()));
    }
}
