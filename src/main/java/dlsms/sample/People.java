package dlsms.sample;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The fictional students of the sample library, numbered from 0. */
final class People {

    /** The number of students who have planned visits, at most one per day. */
    static final int REGULARS = 1_400;

    /** The total number of students. Students beyond {@link #REGULARS} take seats that have just become free. */
    static final int ALL = REGULARS + 150;

    private static final int FIRST_ID = 2_400_001;

    private static final List<String> GIVEN = List.of("""
            Amara Anton Aylin Ben Camille Chen Clara Daniel Elif Emil Emma Farah Felix Giulia Hana
            Hugo Ines Isaac Jonas Julia Kai Kofi Lara Leon Lin Lucas Maja Mateo Mei Mila Nadia Noah
            Olga Omar Paula Priya Rafael Rosa Sami Sofia Tariq Theo Uma Viktor Wei Yara Yuki""".split("\\s+"));

    private static final List<String> FAMILY = List.of("""
            Abbas Andersen Bauer Becker Costa Demir Dubois Eriksen Fischer García Haddad Hoffmann
            Ivanova Jansen Kaya Keller Kim Kowalski Larsen Li Martin Mensah Meyer Müller Nguyen
            Novak Okafor Patel Petrov Richter Rossi Santos Sato Schneider Silva Singh Tanaka Vogel
            Wagner Wang Weber Yilmaz Zhang""".split("\\s+"));

    private People() {}

    static String studentId(int person) {
        return "S" + (FIRST_ID + person);
    }

    static boolean isOne(String studentId) {
        return studentId.matches("S[0-9]{7}")
                && studentId.compareTo(studentId(0)) >= 0
                && studentId.compareTo(studentId(ALL)) < 0;
    }

    /**
     * Returns a student's name. The names are unique, because the lengths of the two name lists are different primes.
     */
    private static String name(int person) {
        return GIVEN.get(person * 11 % GIVEN.size()) + " " + FAMILY.get(person * 17 % FAMILY.size());
    }

    /** Returns all students as a CSV table to import. */
    static String table() {
        return IntStream.range(0, ALL)
                .mapToObj(person -> String.join(
                        ",",
                        studentId(person),
                        name(person),
                        person % 9 == 0 ? "doctoral" : "",
                        "70" + (FIRST_ID + person)))
                .collect(Collectors.joining("\n", "student_id,name,group,card\n", "\n"));
    }
}
