package dlsms.sample;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The fictional students of the sample library, numbered from 0. */
final class SampleStudents {

    /** The number of students who have planned visits, at most one per day. */
    static final int REGULAR_VISITOR_COUNT = 1_400;

    /**
     * The total number of students. Those numbered from {@link #REGULAR_VISITOR_COUNT} upwards have no planned visits,
     * and take seats that have just become free.
     */
    static final int TOTAL_COUNT = REGULAR_VISITOR_COUNT + 150;

    private static final int FIRST_ID = 2_400_001;

    private static final List<String> GIVEN_NAMES = List.of("""
            Amara Anton Aylin Ben Camille Chen Clara Daniel Elif Emil Emma Farah Felix Giulia Hana
            Hugo Ines Isaac Jonas Julia Kai Kofi Lara Leon Lin Lucas Maja Mateo Mei Mila Nadia Noah
            Olga Omar Paula Priya Rafael Rosa Sami Sofia Tariq Theo Uma Viktor Wei Yara Yuki""".split("\\s+"));

    private static final List<String> FAMILY_NAMES = List.of("""
            Abbas Andersen Bauer Becker Costa Demir Dubois Eriksen Fischer García Haddad Hoffmann
            Ivanova Jansen Kaya Keller Kim Kowalski Larsen Li Martin Mensah Meyer Müller Nguyen
            Novak Okafor Patel Petrov Richter Rossi Santos Sato Schneider Silva Singh Tanaka Vogel
            Wagner Wang Weber Yilmaz Zhang""".split("\\s+"));

    private SampleStudents() {}

    static String studentId(int studentIndex) {
        return "S" + (FIRST_ID + studentIndex);
    }

    static boolean isSimulated(String studentId) {
        return studentId.matches("S[0-9]{7}")
                && studentId.compareTo(studentId(0)) >= 0
                && studentId.compareTo(studentId(TOTAL_COUNT)) < 0;
    }

    /**
     * Returns a student's name. The names are unique, because the lengths of the two name lists are different primes.
     */
    private static String name(int studentIndex) {
        return GIVEN_NAMES.get(studentIndex * 11 % GIVEN_NAMES.size()) + " "
                + FAMILY_NAMES.get(studentIndex * 17 % FAMILY_NAMES.size());
    }

    /** Returns all students as a CSV table to import. */
    static String toCsv() {
        return IntStream.range(0, TOTAL_COUNT)
                .mapToObj(studentIndex -> String.join(
                        ",",
                        studentId(studentIndex),
                        name(studentIndex),
                        studentIndex % 9 == 0 ? "doctoral" : "",
                        "70" + (FIRST_ID + studentIndex)))
                .collect(Collectors.joining("\n", "student_id,name,group,card\n", "\n"));
    }
}
