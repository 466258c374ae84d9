package dlsms.sim;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Picture;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.RememberedRequest;
import dlsms.core.storage.StateChange;
import dlsms.core.storage.StoredHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulated {@link LibraryRecords}. Writes are not synced, so a crash may lose the newest ones. */
final class SimulatedRecords implements LibraryRecords {
    private final SimulatedDisk disk;
    private final DiskFaultState diskFaults;

    SimulatedRecords(SimulatedDisk disk, DiskFaultState trouble) {
        this.disk = disk;
        this.diskFaults = trouble;
    }

    @Override
    public AppliedState load(LibraryState state) {
        return disk.records().load(state);
    }

    @Override
    public void loadRequests(RequestConsumer each) {
        disk.records().loadRequests(each);
    }

    @Override
    public Optional<RememberedRequest> readRequest(long index) {
        return disk.records().readRequest(index);
    }

    @Override
    public void write(StateChange change) {
        diskFaults.check("writing the state");
        disk.write(change);
    }

    @Override
    public Optional<Reservation> past(ReservationId id) {
        return disk.records().past(id);
    }

    @Override
    public List<Reservation> pastOf(UserId user, int max) {
        return disk.records().pastOf(user, max);
    }

    @Override
    public List<Reservation> readPastWithPersonalInput(UserId user) {
        return disk.records().readPastWithPersonalInput(user);
    }

    @Override
    public List<AvailabilityChange> availabilityChanges(int subject) {
        return disk.records().availabilityChanges(subject);
    }

    @Override
    public Optional<Picture.Content> picture(String hash) {
        return disk.records().picture(hash);
    }

    @Override
    public Map<Long, Instant> calendarChanges() {
        return disk.records().calendarChanges();
    }

    @Override
    public StoredHistory history() {
        return disk.records().history();
    }
}
