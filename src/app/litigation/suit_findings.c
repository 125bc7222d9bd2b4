#include "app/litigation/suit_findings.h"

#include <string.h>

void suit_findings_fini(struct suit_findings *f)
{
    json_decref(f->list);
    *f = (struct suit_findings){0};
}

enum gz_err suit_findings_take(struct suit_findings *f, bool stops, json_t *finding)
{
    if (f->list == NULL) f->list = json_array();
    f->stops += stops;
    f->warnings += !stops;
    return json_array_append_new(f->list, finding) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err suit_findings_add(struct suit_findings *f, const char *level, const char *code,
                              const char *place, const char *words)
{
    return suit_findings_take(f, strcmp(level, "停止") == 0,
                              json_pack("{s:s, s:s, s:s, s:s}", "level", level, "code", code,
                                        "place", place, "words", words));
}
