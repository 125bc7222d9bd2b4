#include "host/version.h"

#include <stdio.h>
#include <string.h>

static struct build_version own = {.number = "0.0.0"};

/* Parses the version text that follows a marker string in an executable file. Returns false if no
 * version follows, as with the copy of the marker that this search code itself contains. */
static bool parse_version_after_marker(struct bytes after_marker, struct build_version *out)
{
    char                 text[sizeof *out] = "";
    struct build_version found = {0};
    memcpy(text, after_marker.p, after_marker.n < sizeof text ? after_marker.n : sizeof text - 1);
    if (sscanf(text, "%23[0-9.] %23[0-9a-z+]", found.number, found.commit) != 2) return false;
    *out = found;
    return true;
}

bool version_find_in_executable(struct bytes program, struct build_version *out)
{
    const size_t mark_n = strlen(VERSION_MARK);
    for (const uint8_t *at; (at = memmem(program.p, program.n, VERSION_MARK, mark_n)) != NULL;) {
        program = (struct bytes){at + mark_n, program.n - (size_t)(at - program.p) - mark_n};
        if (parse_version_after_marker(program, out)) return true;
    }
    return false;
}

void version_adopt(const char *marked)
{
    (void)version_find_in_executable(bytes_str(marked), &own);
}

const struct build_version *version_own(void)
{
    return &own;
}
