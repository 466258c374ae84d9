package dlsms.feature.privacy;

import dlsms.core.model.User;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.service.methods.MethodRules;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.AuditServiceGrpc;
import dlsms.wire.v1.DataReader;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.NoticeServiceGrpc;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.PrivacyServiceGrpc;
import dlsms.wire.v1.ReportServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.WaitlistServiceGrpc;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes who sees personal data. What a role can do follows from the rules by which calls are admitted. */
final class DataReaderProtos {

    private static final MethodRules RULES = MethodRules.withExtraRules(Map.of());

    /** A way to see other people's data, and the method that offers it. */
    private record Access(String phrase, MethodDescriptor<?, ?> method) {

        boolean isOpenTo(Rights rights) {
            return !RULES.of(method.getFullMethodName())
                    .applicableRights(rights)
                    .isNone();
        }
    }

    private static final List<Access> ACCESSES = List.of(
            new Access("read reports without names", ReportServiceGrpc.getGetBranchReportMethod()),
            new Access("look up any account", AccountServiceGrpc.getListUsersMethod()),
            new Access("see reservations", ReservationServiceGrpc.getListReservationsMethod()),
            new Access("see waitlist entries", WaitlistServiceGrpc.getListWaitlistEntriesMethod()),
            new Access("see loans", LoanServiceGrpc.getListUserLoansMethod()),
            new Access("read notices", NoticeServiceGrpc.getListNoticesMethod()),
            new Access("see who has used a seat", AuditServiceGrpc.getListSeatStaysMethod()),
            new Access("export reservations", ImportServiceGrpc.getExportReservationsMethod()),
            new Access("export loans", ImportServiceGrpc.getExportLoansMethod()),
            new Access("export all accounts", ImportServiceGrpc.getExportUsersMethod()),
            new Access("export all data of any person", PrivacyServiceGrpc.getGetPersonalDataMethod()),
            new Access("read the audit log", AuditServiceGrpc.getListAuditEntriesMethod()),
            new Access("read the log of changes", OperatorServiceGrpc.getListLogEntriesMethod()),
            new Access("make backups, which contain all data", OperatorServiceGrpc.getBackupMethod()));

    private final Installation installation;
    private final PersonalDataInventory inventory;
    private final List<DataReader> readers = new ArrayList<>();

    DataReaderProtos(Installation installation, PersonalDataInventory inventory) {
        this.installation = installation;
        this.inventory = inventory;
    }

    List<DataReader> buildAll() {
        readers.add(reader("students", "Students and other users")
                .setAccounts(inventory.countPeople(user -> !user.isPrivileged()))
                .setSees("They see their own data, and which seats are taken, but never by whom. A guest sees the"
                        + " host's name, and the host sees the name of a guest who has confirmed.")
                .build());
        addBranchStaff();
        for (StaffRole role : StaffRole.values()) {
            addGroup(
                    "library_" + role.externalName(),
                    title(role) + " of the whole library",
                    user -> hasRole(user, role) && user.assignment().everywhere(),
                    "They can " + describe(Rights.of(role)) + ".");
        }
        addGroup(
                "staff",
                "Staff of the whole library",
                user -> user.role() == Role.STAFF,
                "They see all data. They can " + describe(Rights.of(Role.STAFF)) + ".");
        addGroup(
                "operators",
                "Operators",
                user -> user.role() == Role.OPERATOR,
                "They can " + describe(Rights.of(Role.OPERATOR)) + ".");
        int programCount = inventory.countPrograms(User::isPrivileged);
        if (programCount > 0) {
            readers.add(reader("programs", "Programs with the rights of staff or operators")
                    .setAccounts(programCount)
                    .setSees("They see what people with the same role see.")
                    .build());
        }
        readers.add(reader("administrators", "Administrators of the servers")
                .setSees("They can read everything on the servers that they run.")
                .build());
        readers.add(describePublicAccess());
        return readers;
    }

    private void addBranchStaff() {
        Predicate<User> isOfBranches = user -> user.assignment().isEffectiveFor(user.role())
                && !user.assignment().everywhere();
        String roles = Stream.of(StaffRole.values())
                .filter(role -> inventory.anyUserMatches(isOfBranches.and(user -> hasRole(user, role))))
                .map(role -> title(role) + " can " + describe(Rights.of(role)) + ". ")
                .collect(Collectors.joining());
        addGroup(
                "branch_staff",
                "Staff of single branches",
                isOfBranches,
                roles + "Except for accounts, this applies only to their branches.");
    }

    /** Leaves out a role that nobody has. If only programs have it, the group has no accounts, but describes them. */
    private void addGroup(String id, String title, Predicate<User> isMember, String sees) {
        int peopleCount = inventory.countPeople(isMember);
        if (peopleCount + inventory.countPrograms(isMember) > 0) {
            readers.add(reader(id, title).setAccounts(peopleCount).setSees(sees).build());
        }
    }

    private static boolean hasRole(User user, StaffRole role) {
        return user.assignment().isEffectiveFor(user.role())
                && user.assignment().role() == role;
    }

    private static String describe(Rights rights) {
        return ACCESSES.stream()
                .filter(access -> access.isOpenTo(rights))
                .map(Access::phrase)
                .collect(Collectors.joining("; "));
    }

    private static String title(StaffRole role) {
        return switch (role) {
            case ANALYST -> "Analysts";
            case DESK -> "Desk staff";
            case MANAGER -> "Managers";
            case ADMINISTRATOR -> "Administrators";
        };
    }

    private DataReader describePublicAccess() {
        return reader("anybody", "Everybody else")
                .setSees(
                        installation.security().allowsUnauthenticated()
                                ? "They see all reservations and waitlist entries if they can reach a node."
                                : "They see no personal data"
                                        + (inventory.hasLoans() ? " but the tickets of draws, which name nobody" : "")
                                        + ". Screens in the hall show no names.")
                .build();
    }

    private static DataReader.Builder reader(String id, String title) {
        return DataReader.newBuilder().setId(id).setTitle(title);
    }
}
