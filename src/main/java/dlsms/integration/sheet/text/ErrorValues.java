package dlsms.integration.sheet.text;

import java.util.regex.Pattern;

/** Recognizes spreadsheet error values, such as #REF!. In CSV files they are in the spreadsheet's language. */
public final class ErrorValues {

    /** The phrase that follows the quoted cell in an error message. */
    public static final String ERROR_MESSAGE =
            "is what a spreadsheet shows instead of the text: widen the column, or correct its formula";

    private static final Pattern ERROR_PATTERN = Pattern.compile(String.join(
            "|",
            "#{2,}", // a column that is too narrow
            "#[¡¿]?[\\p{Lu}\\p{Lo}][\\p{Lu}\\p{Lo}/._ 0]*[!?]", // #REF!, #¿NOMBRE?, #DIV/0!
            "#\\p{Lu}[/.]\\p{Lu}\\.?", // #N/A, #N/D, #Н/Д
            "#\\p{Lu}+(?:_\\p{Lu}+)+", // #GETTING_DATA, #NENÍ_K_DISPOZICI
            "#(?:NV|YOK|SAKNAS|PUUTTUU|HIÁNYZIK|NEDOSTUPNÝ)", // other translations of #N/A
            "(?:Err|Error|Erro|Errore|Erreur|Fehler|Fout|Błąd|Chyba|Ошибка|错误) ?: ?5[0-9]{2}")); // LibreOffice

    private ErrorValues() {}

    public static boolean isError(String cell) {
        return (cell.startsWith("#") || cell.indexOf(':') > 2)
                && ERROR_PATTERN.matcher(cell).matches();
    }
}
