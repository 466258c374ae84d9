package dlsms.integration.auth;

import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates and verifies the keys of screens, gates, door locks and room calendars. They are not API tokens, so other API
 * methods don't accept them. A global sign-out of a device's account invalidates all its keys. Thread-safe.
 */
public final class DeviceKeys {

    private static final int PARTS_WITH_PLACE = 5;
    private static final int PARTS_WITH_ROOM = 4;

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
        GATE,
        DOOR,
        CALENDAR,
        CALENDAR_WITH_NAMES;

        public boolean isCalendar() {
            return this == CALENDAR || this == CALENDAR_WITH_NAMES;
        }

        public boolean belongsToRoom() {
            return this == DOOR || isCalendar();
        }
    }

    /** The content of a screen's or a gate's key. */
    public record Device(Kind kind, User account, Scope place, Instant until) {}

    /** The content of a door lock's or a calendar's key. */
    public record RoomDevice(Kind kind, User account, SeatId room, Instant until) {}

    /** A verified key, with the parts that say where it is valid. */
    private record Verified(User account, Instant until, List<String> location) {}

    public String write(Device device) {
        return write(
                device.kind(),
                device.account(),
                device.until(),
                device.place().branch(),
                device.place().area());
    }

    public String write(RoomDevice device) {
        return write(
                device.kind(),
                device.account(),
                device.until(),
                Integer.toString(device.room().value()));
    }

    private String write(Kind kind, User account, Instant until, String... location) {
        Stream<String> common = Stream.of(kind.name(), account.id().toString(), Long.toString(until.getEpochSecond()));
        return texts(secrets.apply(account.id()).getFirst())
                .write(Stream.concat(common, Stream.of(location)).toList(), signedOut(account));
    }

    private static SignedTexts texts(byte[] secret) {
        return new SignedTexts(() -> secret, "device key");
    }

    private static String signedOut(User account) {
        return account.standing().signedOut().map(Instant::toString).orElse("");
    }

    /** Returns the key's device, or empty if the input is not a valid key for this device type. */
    public Optional<Device> read(String typed, Kind kind, Function<UserId, Optional<User>> accounts, Instant now) {
        return verify(typed, kind, accounts, now)
                .map(key -> new Device(
                        kind,
                        key.account(),
                        new Scope(key.location().get(0), key.location().get(1)),
                        key.until()));
    }

    /** Like {@link #read}, for the kinds that belong to a room. */
    public Optional<RoomDevice> readRoom(
            String typed, Kind kind, Function<UserId, Optional<User>> accounts, Instant now) {
        return verify(typed, kind, accounts, now)
                .map(key -> new RoomDevice(
                        kind,
                        key.account(),
                        new SeatId(Integer.parseInt(key.location().getFirst())),
                        key.until()));
    }

    private Optional<Verified> verify(String typed, Kind kind, Function<UserId, Optional<User>> accounts, Instant now) {
        String key = typed.strip();
        List<String> parts = SignedTexts.read(key);
        if (parts.size() != (kind.belongsToRoom() ? PARTS_WITH_ROOM : PARTS_WITH_PLACE)
                || !parts.get(0).equals(kind.name())
                || !parts.get(1).matches("[1-9][0-9]{0,8}")) {
            return Optional.empty();
        }
        return accounts.apply(new UserId(Integer.parseInt(parts.get(1))))
                .filter(account -> secrets.apply(account.id()).stream()
                        .anyMatch(secret -> texts(secret).isSigned(key, signedOut(account))))
                .map(account -> new Verified(
                        account, Instant.ofEpochSecond(Long.parseLong(parts.get(2))), parts.subList(3, parts.size())))
                .filter(verified -> now.isBefore(verified.until()));
    }
}
