package dlsms.feature.doctor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the problems and warnings that have not been reported to the operator yet, and writes the email about them. */
record NewFindings(Diagnosis diagnosis, Collection<String> reported) {

    private static final Pattern CLAUSE_END = Pattern.compile("[.:] ");
    private static final Pattern MEASUREMENT = Pattern.compile("\\b\\d+(?= (MiB|s|seconds?|minutes?|hours?|days?)\\b)");

    List<Diagnosis.Line> lines() {
        return emailedLines()
                .filter(line -> !keys(line).allMatch(reported::contains))
                .toList();
    }

    /** Returns the keys of the {@link #lines}. */
    List<String> keysOfLines() {
        return lines().stream().flatMap(NewFindings::keys).toList();
    }

    /** Returns only the findings that an earlier diagnosis also had, given the keys of that diagnosis. */
    NewFindings confirmedBy(Collection<String> earlier) {
        SortedSet<String> omitted = currentKeys();
        omitted.removeIf(earlier::contains);
        omitted.addAll(reported);
        return new NewFindings(diagnosis, omitted);
    }

    /** Returns the reported keys that still apply. Keeps the keys of unreachable nodes, whose state is unknown. */
    SortedSet<String> stillReportedKeys() {
        SortedSet<String> current = currentKeys();
        List<String> unreachable = diagnosis.lines().stream()
                .filter(line -> line.finding().equals(Doctor.NODE_UNREACHABLE))
                .flatMap(line -> line.nodes().stream())
                .toList();
        var keys = new TreeSet<>(reported);
        keys.removeIf(
                key -> !current.contains(key) && unreachable.stream().noneMatch(node -> key.startsWith(node + " ")));
        return keys;
    }

    SortedSet<String> currentKeys() {
        return new TreeSet<>(emailedLines().flatMap(NewFindings::keys).toList());
    }

    private Stream<Diagnosis.Line> emailedLines() {
        return diagnosis.lines().stream().filter(line -> isEmailed(line.finding()));
    }

    /**
     * Returns whether a finding is emailed to the operator. Warnings about messages are not, because any student's full
     * mailbox or unreachable phone causes one.
     */
    private static boolean isEmailed(Finding finding) {
        return finding.severity() == Finding.Severity.PROBLEM
                || finding.severity() == Finding.Severity.WARNING && finding.topic() != CheckTopic.MESSAGES;
    }

    /**
     * Returns one key per affected node, which identifies the finding across runs. Keys omit measurements and quoted
     * reasons, because those vary.
     */
    private static Stream<String> keys(Diagnosis.Line line) {
        Finding finding = line.finding();
        // The first clause of a finding about sign-in only names the service.
        List<String> clauses = CLAUSE_END
                .splitAsStream(finding.text())
                .limit(finding.topic() == CheckTopic.SIGN_IN ? 2 : 1)
                .toList();
        String clause = MEASUREMENT.matcher(String.join(" ", clauses)).replaceAll("");
        return (line.nodes().isEmpty() ? Stream.of("") : line.nodes().stream())
                .map(node -> node + " " + finding.topic() + " " + finding.severity() + " " + clause);
    }

    String subject() {
        boolean hasProblem = lines().stream().anyMatch(line -> line.finding().severity() == Finding.Severity.PROBLEM);
        List<String> topics = lines().stream()
                .map(line -> DoctorProtos.wireName(line.finding().topic()))
                .distinct()
                .toList();
        return "DL-SMS " + (hasProblem ? "problem" : "warning") + ": " + String.join(", ", topics);
    }

    /** Returns the paragraphs of the email. */
    List<String> paragraphs(String sender) {
        var text = new ArrayList<String>();
        for (Diagnosis.Line line : lines()) {
            Finding finding = line.finding();
            text.add(
                    "\n" + finding.severity() + (line.nodes().isEmpty() ? "" : " on " + String.join(", ", line.nodes()))
                            + ": " + finding.text().replaceAll("\\p{Cc}", " ") + "\nSee "
                            + finding.topic().manualPath());
        }
        text.add("\nThe node " + sender + " sends each finding once. 'dlsms doctor' shows all current findings.");
        return text;
    }
}
