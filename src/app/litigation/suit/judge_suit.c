#include "app/litigation/suit/judge_suit.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/suit/suit_papers.h"
#include "app/litigation/suit/taken_suit.h"
#include "host/json_ref.h"

static bool is_about_proof(const char *code, struct bytes place)
{
    static const char *const codes[] = {"proof", "check", "late", "acceleration", "costs"};
    for (size_t i = 0; i < COUNT_OF(codes); i++)
        if (strcmp(code, codes[i]) == 0) return true;
    return bytes_starts(place, BYTES_LIT("/evidence"));
}

static enum gz_err judge_text(struct bytes text, bool without_proof, struct suit_findings *f)
{
    DEFER(suit_close) struct opened_suit *suit = NULL;
    const struct suit_defects            *defects;
    TRY(suit_open(text, &suit));
    TRY(suit_defects_of(suit, &defects));
    for (const struct suit_defect *d = defects->first; d != NULL; d = d->next) {
        if (without_proof && is_about_proof(d->code, d->place)) continue;
        json_t *finding = json_pack("{s:s, s:s, s:s%, s:s%}", "level", d->stops ? "停止" : "提醒",
                                    "code", d->code, "place", d->place.p, d->place.n, "words",
                                    d->words.p, d->words.n);
        TRY(suit_findings_take(f, d->stops, finding));
    }
    return GZ_OK;
}

json_t *suit_without_evidence(const json_t *suit)
{
    json_t *copy = json_copy((json_t *)(uintptr_t)suit);
    json_t *item = json_pack("{s:s, s:s, s:i, s:s, s:O, s:s}", "kind", "calculation", "source",
                             "固证", "pages", 1, "id", "00000000-0000-7000-8000-000000000000", "on",
                             json_object_get(suit, "date"), "check", "一致");
    if (copy != NULL && item != NULL &&
        json_object_set_new(copy, "evidence", json_pack("[o]", item)) == 0)
        return copy;
    json_decref(copy);
    return NULL;
}

/* No rule can judge what is lost. */
static enum gz_err judge_taken(struct suit_findings *f)
{
    return suit_findings_add(f, "提醒", "taken_over", "",
                             "由法院的清单接管：原稿已丢失，所列内容以法院所收的申请为准；"
                             "法院要求补正时，请重新起草");
}

enum gz_err suit_judge(const json_t *suit, bool without_proof, struct suit_findings *f)
{
    if (suit_is_taken_over(suit)) return judge_taken(f);
    DEFER(json_unref) json_t *bare = without_proof ? suit_without_evidence(suit) : NULL;
    char                     *text = json_dumps(without_proof ? bare : suit, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    if (f->list == NULL) f->list = json_array();
    const enum gz_err e = judge_text(bytes_str(text), without_proof, f);
    free(text);
    return e;
}
