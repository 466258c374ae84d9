package dlsms.feature.seats;

import dlsms.core.codec.SeatCodec;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.integration.cache.AnswerCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes seat lists for the cache. Each area is written once with its branch, because names would otherwise make up
 * most of a seat's bytes.
 *
 * <p>The layout, with sizes in bytes: format (1), kind (1). For seats: the number of areas (4), each with branch and
 * name; the number of seats (4), each with id (4), area (4), flags (1), status (1), label and, if the flags say so,
 * details (length (2), then as in the log) and times. Times: held (1), until (8), count (1), each with start (8), end
 * (8) and reason (1), then moreTakenFrom (8). For branches: count (4), each with name and three numbers (4 each).
 */
public final class SeatListCodec implements AnswerCodec<SeatList> {

    /** The format version. Change it whenever the layout changes, because nodes of different releases share Redis. */
    private static final byte FORMAT_VERSION = 6;

    private static final byte KIND_SEATS = 1;
    private static final byte KIND_BRANCHES = 2;

    private static final int FLAG_POWER = 1;
    private static final int FLAG_MONITOR = 2;
    private static final int FLAG_MAINTENANCE = 4;
    private static final int FLAG_AVAILABLE = 8;
    private static final int FLAG_TIMES = 16;
    private static final int FLAG_DETAILS = 32;

    /** The encoding of an absent time. */
    private static final long NO_TIME = Long.MIN_VALUE;

    private static final long LIST_HEAP_BYTES = 64;
    private static final long SEAT_HEAP_BYTES = 96;
    private static final long TIMES_HEAP_BYTES = 80;
    private static final long HEAP_BYTES_PER_PERIOD = 100;
    private static final long BRANCH_HEAP_BYTES = 160;

    private record Area(String branch, String name) {}

    @Override
    public byte[] encode(SeatList list) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT_VERSION);
            switch (list) {
                case SeatList.Matches(List<Seats.SeatView> seats) -> writeSeats(seats, out);
                case SeatList.Branches(List<Seats.Branch> branches) -> writeBranches(branches, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory can always be written", e);
        }
        return bytes.toByteArray();
    }

    private static void writeSeats(List<Seats.SeatView> views, DataOutputStream out) throws IOException {
        Map<Area, Integer> areas = new LinkedHashMap<>();
        views.forEach(view -> areas.putIfAbsent(area(view), areas.size()));
        out.writeByte(KIND_SEATS);
        out.writeInt(areas.size());
        for (Area area : areas.keySet()) {
            out.writeUTF(area.branch());
            out.writeUTF(area.name());
        }
        out.writeInt(views.size());
        for (Seats.SeatView view : views) {
            out.writeInt(view.seat().id().value());
            out.writeInt(areas.get(area(view)));
            out.writeByte(flags(view));
            out.writeByte(view.status().ordinal());
            out.writeUTF(view.seat().label());
            if (!view.seat().details().equals(SeatDetails.DEFAULT)) {
                writeDetails(view.seat().withoutSecrets().details(), out);
            }
            if (view.times().isPresent()) {
                writeTimes(view.times().get(), out);
            }
        }
    }

    private static void writeDetails(SeatDetails details, DataOutputStream out) throws IOException {
        byte[] bytes = SeatCodec.encodeDetails(details);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static SeatDetails readDetails(DataInputStream in) throws IOException {
        byte[] bytes = in.readNBytes(in.readUnsignedShort());
        return SeatCodec.decodeDetails(bytes);
    }

    private static void writeTimes(SeatTimes times, DataOutputStream out) throws IOException {
        out.writeBoolean(times.isHeld());
        writeInstant(times.freeUntil(), out);
        out.writeByte(times.taken().size());
        for (SeatTimes.TakenPeriod taken : times.taken()) {
            writeInstant(Optional.of(taken.slot().start()), out);
            writeInstant(Optional.of(taken.slot().end()), out);
            out.writeByte(taken.reason().ordinal());
        }
        writeInstant(times.moreTakenFrom(), out);
    }

    private static void writeInstant(Optional<Instant> moment, DataOutputStream out) throws IOException {
        out.writeLong(moment.map(Micros::of).orElse(NO_TIME));
    }

    private static Area area(Seats.SeatView view) {
        return new Area(view.seat().branch(), view.seat().area());
    }

    private static int flags(Seats.SeatView view) {
        Seat seat = view.seat();
        return (seat.power() ? FLAG_POWER : 0)
                | (seat.monitor() ? FLAG_MONITOR : 0)
                | (seat.maintenance() ? FLAG_MAINTENANCE : 0)
                | (view.available() ? FLAG_AVAILABLE : 0)
                | (view.times().isPresent() ? FLAG_TIMES : 0)
                | (seat.details().equals(SeatDetails.DEFAULT) ? 0 : FLAG_DETAILS);
    }

    private static void writeBranches(List<Seats.Branch> branches, DataOutputStream out) throws IOException {
        out.writeByte(KIND_BRANCHES);
        out.writeInt(branches.size());
        for (Seats.Branch branch : branches) {
            out.writeUTF(branch.name());
            out.writeInt(branch.seats());
            out.writeInt(branch.withPower());
            out.writeInt(branch.withMonitor());
        }
    }

    @Override
    public SeatList decode(byte[] bytes) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte format = in.readByte();
            byte kind = in.readByte();
            if (format == FORMAT_VERSION && kind == KIND_SEATS) {
                return readSeats(in);
            }
            if (format == FORMAT_VERSION && kind == KIND_BRANCHES) {
                return readBranches(in);
            }
            throw new IllegalArgumentException("format " + format + ", kind " + kind);
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("no list of seats or branches", e);
        }
    }

    // Decodes a seat list. As a precaution, the element counts in the input are not used to preallocate memory, even
    // though a node has signed the input.
    private static SeatList readSeats(DataInputStream in) throws IOException {
        var areas = new ArrayList<Area>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            areas.add(new Area(in.readUTF(), in.readUTF()));
        }
        var views = new ArrayList<Seats.SeatView>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            var id = new SeatId(in.readInt());
            Area area = areas.get(in.readInt());
            int flags = in.readByte();
            var status = Seats.Status.values()[in.readByte()];
            var seat = new Seat(
                    id,
                    area.branch(),
                    area.name(),
                    (flags & FLAG_POWER) != 0,
                    (flags & FLAG_MONITOR) != 0,
                    (flags & FLAG_MAINTENANCE) != 0,
                    in.readUTF(),
                    (flags & FLAG_DETAILS) != 0 ? readDetails(in) : SeatDetails.DEFAULT);
            Optional<SeatTimes> times = (flags & FLAG_TIMES) != 0 ? Optional.of(readTimes(in)) : Optional.empty();
            views.add(new Seats.SeatView(seat, status, (flags & FLAG_AVAILABLE) != 0, times));
        }
        return new SeatList.Matches(List.copyOf(views));
    }

    private static SeatTimes readTimes(DataInputStream in) throws IOException {
        boolean held = in.readBoolean();
        Optional<Instant> until = readInstant(in);
        var taken = new ArrayList<SeatTimes.TakenPeriod>();
        for (int remaining = in.readByte(); remaining > 0; remaining--) {
            var slot = new Slot(Micros.toInstant(in.readLong()), Micros.toInstant(in.readLong()));
            taken.add(new SeatTimes.TakenPeriod(slot, SeatTimes.Reason.values()[in.readByte()]));
        }
        return new SeatTimes(held, until, List.copyOf(taken), readInstant(in));
    }

    private static Optional<Instant> readInstant(DataInputStream in) throws IOException {
        return Optional.of(in.readLong()).filter(micros -> micros != NO_TIME).map(Micros::toInstant);
    }

    private static SeatList readBranches(DataInputStream in) throws IOException {
        var branches = new ArrayList<Seats.Branch>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            branches.add(new Seats.Branch(in.readUTF(), in.readInt(), in.readInt(), in.readInt()));
        }
        return new SeatList.Branches(List.copyOf(branches));
    }

    @Override
    public long heapBytes(SeatList list) {
        return LIST_HEAP_BYTES
                + switch (list) {
                    case SeatList.Matches(List<Seats.SeatView> seats) ->
                        seats.stream().mapToLong(SeatListCodec::heapBytes).sum();
                    case SeatList.Branches(List<Seats.Branch> branches) -> branches.size() * BRANCH_HEAP_BYTES;
                };
    }

    private static long heapBytes(Seats.SeatView seat) {
        return SEAT_HEAP_BYTES
                + seat.times()
                        .map(times -> TIMES_HEAP_BYTES + times.taken().size() * HEAP_BYTES_PER_PERIOD)
                        .orElse(0L);
    }
}
