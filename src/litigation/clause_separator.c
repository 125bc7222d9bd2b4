#include "litigation/clause_separator.h"

#include "base/err.h"

const char *clause_separator_after(struct bytes note)
{
    static const struct bytes stops[] = {BYTES_LIT("。"), BYTES_LIT("；"), BYTES_LIT("！"),
                                         BYTES_LIT("？")};
    for (size_t i = 0; i < COUNT_OF(stops); i++)
        if (note.n >= stops[i].n &&
            bytes_eq(bytes_slice(note, note.n - stops[i].n, note.n), stops[i]))
            return "";
    return note.n == 0 ? "" : "；";
}
