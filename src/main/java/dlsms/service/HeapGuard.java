package dlsms.service;

import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.engine.port.HeapUsage;
import dlsms.engine.port.HeapUsage.Threshold;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses new data while any member's heap has no room for it. Every node holds the whole state, and must apply what is
 * committed, so the check comes before the proposal. Thread-safe.
 */
public final class HeapGuard {

    private static final Logger LOG = LoggerFactory.getLogger(HeapGuard.class);

    /** Uploads up to this size are always allowed, because the forms for adding a person or seats use them. */
    private static final int SMALL_UPLOAD_BYTES = 128 << 10;

    private final String self;
    private final LocalHeap localHeap;
    private final Supplier<Map<String, HeapUsage>> peerHeaps;
    private volatile HeapUsage refreshedUsage = HeapUsage.UNKNOWN;
    private volatile Optional<Failure> growthRefusal = Optional.empty();

    /** This node's heap. */
    public interface LocalHeap {

        /** Returns a recent measurement, which may include objects that have become garbage since. */
        HeapUsage usage();

        /** Returns an exact measurement, for which the node may pause. */
        default HeapUsage measure() {
            return usage();
        }
    }

    /** @param peerHeaps the latest reports of the other nodes that are running, by name */
    public HeapGuard(String self, LocalHeap localHeap, Supplier<Map<String, HeapUsage>> peerHeaps) {
        this.self = self;
        this.localHeap = localHeap;
        this.peerHeaps = peerHeaps;
    }

    public static HeapGuard withoutLimit() {
        return new HeapGuard("", () -> HeapUsage.UNKNOWN, Map::of);
    }

    public HeapUsage localUsage() {
        return localHeap.usage();
    }

    /**
     * Updates the result of {@link #check}. Called periodically, so that proposals don't have to measure the heap.
     *
     * @return this node's usage
     */
    public synchronized HeapUsage refresh() {
        refreshedUsage = localHeap.usage();
        Optional<Failure.HeapFull> fullest = findFullest(refreshedUsage, 0, Threshold.FULL);
        if (fullest.isPresent() && growthRefusal.isEmpty()) {
            HeapUsage usage = fullest.get().usage();
            LOG.warn(
                    "event=heap-full member={} live={} capacity={}",
                    fullest.get().node(),
                    usage.liveBytes(),
                    usage.capacityBytes());
        } else if (fullest.isEmpty() && growthRefusal.isPresent()) {
            LOG.info("event=heap-has-room");
        }
        growthRefusal = fullest.map(Failure.class::cast);
        return refreshedUsage;
    }

    Optional<Failure> check(LibraryCommand command) {
        Optional<Failure> refusal = growthRefusal;
        return refusal.isPresent() && addsRecords(command) ? refusal : Optional.empty();
    }

    /** Refuses an import that would add this much to the state of every member. */
    public Optional<Failure.HeapFull> checkRoomForRecords(long bytes) {
        return findFullest(confirmedUsage(bytes, Threshold.NO_IMPORTS), bytes, Threshold.NO_IMPORTS);
    }

    /** Refuses work on a file that needs this much more memory on this node only. */
    public Optional<Failure.HeapFull> checkRoomForWork(long bytes) {
        return checkLocalRoom(confirmedUsage(bytes, Threshold.NO_IMPORTS), bytes);
    }

    /** Returns a function that checks a new upload's size against the memory that is free now. Never blocks. */
    public LongFunction<Optional<Failure.HeapFull>> beginUpload() {
        HeapUsage before = refreshedUsage;
        return bytes -> bytes <= SMALL_UPLOAD_BYTES ? Optional.empty() : checkLocalRoom(before, bytes);
    }

    private Optional<Failure.HeapFull> checkLocalRoom(HeapUsage own, long addedBytes) {
        return Optional.of(own.plus(addedBytes))
                .filter(usage -> usage.exceeds(Threshold.NO_IMPORTS))
                .map(usage -> new Failure.HeapFull(self, usage));
    }

    /** Measures again after an import, to clear any warning or refusal that its temporary data caused. */
    public void onWorkEnded() {
        confirmedUsage(0, Threshold.WARNING);
        refresh();
    }

    private HeapUsage confirmedUsage(long addedBytes, Threshold threshold) {
        HeapUsage recent = localHeap.usage();
        return recent.plus(addedBytes).exceeds(threshold) ? localHeap.measure() : recent;
    }

    private Optional<Failure.HeapFull> findFullest(HeapUsage own, long addedBytes, Threshold threshold) {
        var members = new TreeMap<>(peerHeaps.get());
        members.put(self, own);
        return members.entrySet().stream()
                .map(member ->
                        new Failure.HeapFull(member.getKey(), member.getValue().plus(addedBytes)))
                .filter(member -> member.usage().exceeds(threshold))
                .min(Comparator.comparingLong(member -> member.usage().capacityBytes()));
    }

    /** University sign-ins are always allowed, because only the rules know whether one creates an account. */
    private static boolean addsRecords(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.Reserve _, LibraryCommand.ReserveSeveral _, LibraryCommand.ReserveAny _ -> true;
            case LibraryCommand.SitDown _, LibraryCommand.JoinWaitlist _, DrawCommand.EnterDraw _ -> true;
            case LibraryCommand.Register _, LibraryCommand.ImportUsers _ -> true;
            case LibraryCommand.AddSeat _, LibraryCommand.ImportSeats _, ImportReservations _ -> true;
            case LoanCommand.AddLoanPlaces _, LoanCommand.Lend _, ImportLoans _, AllocationCommand.Apply _ -> true;
            case LibraryCommand.CheckIn _, LibraryCommand.Cancel _, LibraryCommand.StepAway _, LibraryCommand.End _ ->
                false;
            case LibraryCommand.ChangeEnd _, LibraryCommand.Move _, LibraryCommand.Undo _, LibraryCommand.Tick _ ->
                false;
            case ChangeReservations _, LibraryCommand.ReportProblem _, LibraryCommand.EndSeatReport _ -> false;
            case LibraryCommand.LeaveWaitlist _, LibraryCommand.Notify _, LibraryCommand.Operation _ -> false;
            case LibraryCommand.ChangeSeat _, LibraryCommand.ChangePlace _, LibraryCommand.SetPicture _ -> false;
            case LibraryCommand.SetBookingRules _, LibraryCommand.SetOpeningHours _, LibraryCommand.IfUnchanged _ ->
                false;
            case LibraryCommand.RenewTimeZone _, LibraryCommand.SetTexts _, OwnFeatureCommand _ -> false;
            case LibraryCommand.LinkPerson _, LibraryCommand.ChangeUser _, LibraryCommand.EraseUser _ -> false;
            case LibraryCommand.SetPassword _, LibraryCommand.SetCode _, LibraryCommand.SignOut _ -> false;
            case LibraryCommand.InitializeCluster _, LibraryCommand.RaiseLevel _ -> false;
            case LibraryCommand.SetRetention _, LibraryCommand.DropHistory _, LibraryCommand.SetTimeBack _ -> false;
            case LibraryCommand.MessageSettingsCommand _ -> false;
            case DrawCommand _, LendingCommand _, PresenceCommand _, PartyCommand _, MessagingCommand _ -> false;
            case AccountCommand _, CredentialCommand _, PrivacyCommand _, NameRetentionCommand _ -> false;
        };
    }
}
