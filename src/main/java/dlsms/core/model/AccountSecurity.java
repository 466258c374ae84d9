package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The security state of an account's credentials.
 *
 * @param knownToAdministrator whether an administrator may know the account's password or hold one of its keys
 * @param renamedByAdministrator whether an administrator chose the account's student ID. If so, the university identity
 *     that is linked to the account may belong to somebody else
 * @param keys for the account of a program or device, the keys issued since the account was last signed out, oldest
 *     first
 */
public record AccountSecurity(
        RevokedSessions revokedSessions,
        boolean knownToAdministrator,
        boolean renamedByAdministrator,
        List<IssuedKey> keys,
        Optional<SecondFactor> secondFactor,
        Ownership ownership) {

    public static final AccountSecurity NONE =
            new AccountSecurity(RevokedSessions.NONE, false, false, List.of(), Optional.empty(), Ownership.UNRECORDED);

    public AccountSecurity {
        keys = List.copyOf(keys);
    }

    public AccountSecurity with(RevokedSessions value) {
        return new AccountSecurity(value, knownToAdministrator, renamedByAdministrator, keys, secondFactor, ownership);
    }

    public AccountSecurity withKnownToAdministrator(boolean value) {
        return new AccountSecurity(revokedSessions, value, renamedByAdministrator, keys, secondFactor, ownership);
    }

    public AccountSecurity withRenamedByAdministrator(boolean value) {
        return new AccountSecurity(revokedSessions, knownToAdministrator, value, keys, secondFactor, ownership);
    }

    public AccountSecurity withKeys(List<IssuedKey> value) {
        return new AccountSecurity(
                revokedSessions, knownToAdministrator, renamedByAdministrator, value, secondFactor, ownership);
    }

    public AccountSecurity withSecondFactor(Optional<SecondFactor> value) {
        return new AccountSecurity(
                revokedSessions, knownToAdministrator, renamedByAdministrator, keys, value, ownership);
    }

    public AccountSecurity with(Ownership value) {
        return new AccountSecurity(
                revokedSessions, knownToAdministrator, renamedByAdministrator, keys, secondFactor, value);
    }

    /** Returns a copy without the session and key records, because signing out on all devices invalidates them all. */
    AccountSecurity withoutSessionsAndKeys() {
        return with(RevokedSessions.NONE).withKeys(List.of());
    }

    /** Returns the keys that have not expired. */
    public List<IssuedKey> validKeysAt(Instant now) {
        return keys.stream().filter(key -> now.isBefore(key.expiresAt())).toList();
    }

    /** Adds this record to the hash. Adds nothing if no field is set. */
    void hashInto(StableHash hash) {
        if (equals(NONE)) {
            return;
        }
        revokedSessions.hashInto(hash.add("security").add(knownToAdministrator).add(renamedByAdministrator));
        for (IssuedKey key : keys) {
            hash.add(key.kind())
                    .add(key.issuer().value())
                    .add(Micros.of(key.created()))
                    .add(Micros.of(key.expiresAt()));
            if (key.isAdopted()) {
                hash.add("owner").add(key.owner().value());
            }
        }
        secondFactor.ifPresent(factor -> hash.add(factor.seed())
                .add(factor.lastStep())
                .add(factor.failures())
                .add(Micros.of(factor.lockedUntil())));
        if (ownership != Ownership.UNRECORDED) {
            hash.add(ownership.name());
        }
    }
}
