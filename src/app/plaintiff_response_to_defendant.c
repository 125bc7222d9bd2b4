#include "app/plaintiff_response_to_defendant.h"

#include "base/buf.h"
#include "host/json_type_conversions.h"
#include "litigation/jurisdiction_ruling.h"

const char *plaintiff_response_kind_code(enum plaintiff_response_kind kind)
{
    return kind == RESPONSE_OPINION ? RESPONSE_OPINION_CODE : RESPONSE_REPLY_CODE;
}

enum plaintiff_response_kind plaintiff_response_kind_from_code(struct bytes code)
{
    enum plaintiff_response_kind kind = 0;
    while (kind < RESPONSE_KINDS && !bytes_eq(code, bytes_str(plaintiff_response_kind_code(kind))))
        kind++;
    return kind;
}

/* --- the plaintiff's opinion on a defendant's exhibit ----------------------------------------- */

/* The points on which evidence is examined: authenticity, legality and relevance
 * (LAW 最高人民法院关于适用民事诉讼法的解释#104). */
const struct evidence_opinion_code_label opinion_points[OPINION_POINTS] = {
    {"authenticity", "真实性"}, {"legality", "合法性"}, {"relevance", "关联性"}};
const struct evidence_opinion_code_label opinion_stances[OPINION_STANCES] = {
    {"admitted", "认可"}, {"denied", "不认可"}, {"unconfirmed", "无法确认"}};

bool evidence_opinion_has_objection(const json_t *response)
{
    for (size_t i = 0; i < OPINION_POINTS; i++) {
        const char *stance = json_member_str(response, opinion_points[i].code);
        if (stance[0] != 0 && strcmp(stance, "admitted") != 0) return true;
    }
    return false;
}

json_t *evidence_opinion_text(const json_t *response)
{
    DEFER(buf_fini) struct buf text = {0};
    for (const struct evidence_opinion_code_label *p = opinion_points;
         p < opinion_points + OPINION_POINTS; p++)
        for (const struct evidence_opinion_code_label *s = opinion_stances;
             s < opinion_stances + OPINION_STANCES; s++)
            if (json_member_is(response, p->code, s->code) &&
                buf_add_all(&text, text.n == 0 ? "" : "，", p->label, s->label) != GZ_OK)
                return NULL;
    return json_of_bytes(buf_bytes(&text));
}

/* --- references to defendants' documents ------------------------------------------------------ */

struct defendant_document_ref defendant_document_ref_decode(const json_t *object)
{
    return (struct defendant_document_ref){(int)json_member_int(object, "party"),
                                           json_member_int(object, "paper")};
}

json_t *defendant_document_ref_json(struct defendant_document_ref key)
{
    return json_pack("{s:i, s:I}", "party", key.party_number, "paper",
                     (json_int_t)key.document_number);
}

json_t *defendant_document_ref_find(const json_t *list, struct defendant_document_ref key)
{
    for (size_t i = json_array_size(list); i-- > 0;)
        if (defendant_document_ref_eq(defendant_document_ref_decode(json_array_get(list, i)), key))
            return json_array_get(list, i);
    return NULL;
}

struct defendant_document_ref defendant_document_ref_from_docket(
    struct defendant_document_docket_entry f)
{
    return defendant_document_ref_decode(docket_entry_stored_json(f.status, f.entry));
}

/* Docket entries that the platform made automatically allow no response, because they only deliver
 * an exhibit's late certificate. */
enum plaintiff_response_kind plaintiff_response_kind_for_document(
    struct defendant_document_docket_entry f)
{
    if (f.entry->actor == BY_PLATFORM || f.entry->party < 1 ||
        defendant_document_ref_from_docket(f).document_number < 1)
        return RESPONSE_KINDS;
    if (f.entry->code == DOCKET_PARTY_EVIDENCE) return RESPONSE_OPINION;
    return f.entry->code == DOCKET_JURISDICTION_OBJECTION ? RESPONSE_REPLY : RESPONSE_KINDS;
}

/* Returns whether a later docket entry relieves the plaintiff of responding to a defendant's
 * document. That is so if the entry records the response, ends the case, or drops that
 * defendant. */
static bool later_entry_makes_response_unnecessary(struct defendant_document_docket_entry document,
                                                   const struct docket_entry             *later)
{
    const json_t *keys =
        json_object_get(docket_entry_stored_json(document.status, later), RESPONDS_TO);
    if (defendant_document_ref_find(keys, defendant_document_ref_from_docket(document)) != NULL)
        return true;
    if (docket_entry_decides_claim(later) || later->code == DOCKET_DISMISSED) return true;
    return later->code == DOCKET_DROPPED && later->party == document.entry->party;
}

bool forwarded_document_awaits_response(struct defendant_document_docket_entry f)
{
    if (plaintiff_response_kind_for_document(f) == RESPONSE_KINDS) return false;
    if (f.entry->code == DOCKET_JURISDICTION_OBJECTION &&
        jurisdiction_challenge_find_outcome(f.docket, jurisdiction_challenge_from_entry(f.entry)) !=
            NULL)
        return false;
    DOCKET_EACH(later, f.docket)
        if (later > f.entry && later_entry_makes_response_unnecessary(f, later)) return false;
    return json_member_is(f.status, "state", court_filing_state_name(COURT_ACCEPTED));
}
