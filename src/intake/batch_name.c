#include "intake/batch_name.h"

#include <string.h>
#include <strings.h>

#include "base/bytes.h"
#include "intake/original.h"

static const struct {
    const char *code, *hint;
} names[] = {
#define BATCH_NAME_ROW(name, code, hint) {code, hint},
    BATCH_NAME_TABLE(BATCH_NAME_ROW)
#undef BATCH_NAME_ROW
};

const char *batch_name_code(enum batch_name n)
{
    return names[n].code;
}

const char *batch_name_hint(enum batch_name n)
{
    return names[n].hint;
}

/* Rules for classifying file names. The first match wins. */
static const struct {
    enum { NAME_IS, NAME_BEGINS, NAME_ENDS } where;
    const char     *text;
    enum batch_name name_class;
} rules[] = {
    {NAME_IS, "Thumbs.db", BATCH_NAME_SYSTEM},
    {NAME_IS, "ehthumbs.db", BATCH_NAME_SYSTEM},
    {NAME_IS, "desktop.ini", BATCH_NAME_SYSTEM},
    {NAME_IS, ".DS_Store", BATCH_NAME_SYSTEM},
    {NAME_BEGINS, "._", BATCH_NAME_SYSTEM},    /* macOS metadata on a network share */
    {NAME_BEGINS, "~$", BATCH_NAME_OPEN},      /* lock file of Excel and WPS */
    {NAME_BEGINS, ".~", BATCH_NAME_OPEN},      /* lock file of LibreOffice and WPS on Linux */
    {NAME_BEGINS, ".", BATCH_NAME_HIDDEN},     /* rsync's partial files: .x.csv.Ab3dE9 */
    {NAME_ENDS, ".filepart", BATCH_NAME_HALF}, /* WinSCP's partial transfers */
    {NAME_ENDS, ".part", BATCH_NAME_HALF},     /* partial files of Firefox, KDE, Nextcloud */
    {NAME_ENDS, ".partial", BATCH_NAME_HALF},  /* partial files of Edge, Internet Explorer */
    {NAME_ENDS, ".tmp", BATCH_NAME_HALF},
    {NAME_ENDS, ".temp", BATCH_NAME_HALF},
    {NAME_ENDS, ".crdownload", BATCH_NAME_HALF},  /* partial downloads of Chrome, 360, QQ */
    {NAME_ENDS, ".opdownload", BATCH_NAME_HALF},  /* Opera's partial downloads */
    {NAME_ENDS, ".download", BATCH_NAME_HALF},    /* Safari's partial downloads */
    {NAME_ENDS, ".downloading", BATCH_NAME_HALF}, /* Baidu Netdisk's partial downloads */
    {NAME_ENDS, ".uploading", BATCH_NAME_HALF},
    {NAME_ENDS, ".xltd", BATCH_NAME_HALF}, /* partial downloads of Xunlei (迅雷) */
    {NAME_ENDS, ".td", BATCH_NAME_HALF},
    {NAME_ENDS, ".td.cfg", BATCH_NAME_HALF},
    {NAME_ENDS, ".aria2", BATCH_NAME_HALF},
    {NAME_ENDS, ".bak", BATCH_NAME_BACKUP},
    {NAME_ENDS, "~", BATCH_NAME_BACKUP},
    {NAME_ENDS, ".xlk", BATCH_NAME_BACKUP}, /* Excel's backup copies */
    {NAME_ENDS, ".swp", BATCH_NAME_BACKUP},
    {NAME_ENDS, ".ctl", BATCH_NAME_BESIDE},
    {NAME_ENDS, ".ok", BATCH_NAME_BESIDE},
    {NAME_ENDS, ".ok.txt", BATCH_NAME_BESIDE}, /* a .ok flag file that Notepad saved as .txt */
    {NAME_ENDS, ".result.csv", BATCH_NAME_BESIDE},
};

bool batch_name_ends(const char *name, const char *suffix)
{
    const size_t n = strlen(name), m = strlen(suffix);
    return n >= m && strcasecmp(name + n - m, suffix) == 0;
}

enum batch_name batch_name_of(const char *name)
{
    for (size_t i = 0; i < COUNT_OF(rules); i++) {
        const char *text = rules[i].text;
        if ((rules[i].where == NAME_IS && strcasecmp(name, text) == 0) ||
            (rules[i].where == NAME_BEGINS && strncmp(name, text, strlen(text)) == 0) ||
            (rules[i].where == NAME_ENDS && batch_name_ends(name, text)))
            return rules[i].name_class;
    }
    return original_has_type(bytes_str(name)) ? BATCH_NAME_ORIGINAL : BATCH_NAME_ROWS;
}
