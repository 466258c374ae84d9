package dlsms.integration.auth;

import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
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

    private static final int PLACE_KEY_PART_COUNT = 5;
    private static final int ROOM_KEY_PART_COUNT = 4;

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
    public record Device(Kind kind, User account, Scope place, Instant expiresAt) {}

    /** The content of a door lock's or a calendar's key. */
    public record RoomDevice(Kind kind, User account, SeatId room, Instant expiresAt) {}

    /** A verified key. Its location is either a branch and an area, or a room's id. */
    private record VerifiedKey(User account, Instant expiresAt, List<String> location) {}

    public String issue(Device device) {
        return issue(
                device.kind(),
                device.account(),
                device.expiresAt(),
                device.place().branch(),
                device.place().area());
    }

    public String issue(RoomDevice device) {
        return issue(
                device.kind(),
                device.account(),
                device.expiresAt(),
                Integer.toString(device.room().value()));
    }

    private String issue(Kind kind, User account, Instant expiresAt, String... location) {
        Stream<String> commonParts =
                Stream.of(kind.name(), account.id().toString(), Long.toString(expiresAt.getEpochSecond()));
        return codec(secrets.apply(account.id()).getFirst())
                .encode(Stream.concat(commonParts, Stream.of(location)).toList(), signOutMarker(account));
    }

    private static SignedTokenCodec codec(byte[] secret) {
        return new SignedTokenCodec(() -> secret, "device key");
    }

    private static String signOutMarker(User account) {
        return account.details().signedOutTime().map(Instant::toString).orElse("");
    }

    /** Returns the key's device, or empty if the input is not a valid key for this device type. */
    public Optional<Device> read(String input, Kind kind, Function<UserId, Optional<User>> accountLookup, Instant now) {
        return verify(input, kind, accountLookup, now)
                .map(key -> new Device(
                        kind,
                        key.account(),
                        new Scope(key.location().get(0), key.location().get(1)),
                        key.expiresAt()));
    }

    /** Verifies the key of a room's device. Returns the device, or empty if the key is invalid. */
    public Optional<RoomDevice> readRoom(
            String input, Kind kind, Function<UserId, Optional<User>> accountLookup, Instant now) {
        return verify(input, kind, accountLookup, now)
                .map(key -> new RoomDevice(
                        kind,
                        key.account(),
                        new SeatId(Integer.parseInt(key.location().getFirst())),
                        key.expiresAt()));
    }

    private Optional<VerifiedKey> verify(
            String input, Kind kind, Function<UserId, Optional<User>> accountLookup, Instant now) {
        String key = input.strip();
        List<String> parts = SignedTokenCodec.decodeUnverified(key);
        if (parts.size() != (kind.belongsToRoom() ? ROOM_KEY_PART_COUNT : PLACE_KEY_PART_COUNT)
                || !parts.get(0).equals(kind.name())
                || !parts.get(1).matches("[1-9][0-9]{0,8}")) {
            return Optional.empty();
        }
        return accountLookup
                .apply(new UserId(Integer.parseInt(parts.get(1))))
                .filter(account -> secrets.apply(account.id()).stream()
                        .anyMatch(secret -> codec(secret).verify(key, signOutMarker(account))))
                .map(account -> new VerifiedKey(
                        account, Instant.ofEpochSecond(Long.parseLong(parts.get(2))), parts.subList(3, parts.size())))
                .filter(verified -> now.isBefore(verified.expiresAt()));
    }
}
