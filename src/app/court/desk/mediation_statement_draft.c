#include "app/court/desk/mediation_statement_draft.h"

#include "app/court/desk/judgment_draft_pleadings.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

/* The template data/forms/mediation.txt says what each value means. */
struct mediation_facts {
    struct bytes             claimed, story, orders;
    struct suit_struct_array unconfirmed;
    bool                     is_as_requested, is_in_force_at_once, lacks_consent;
};
#define MEDIATED(...) DRAFT_FACT(mediation_facts, __VA_ARGS__)
static const struct suit_field_schema mediation_fact_list[] = {
    MEDIATED(TEXT, claimed),          MEDIATED(TEXT, story),
    MEDIATED(TEXT, orders),           MEDIATED(LIST, unconfirmed, .group = &draft_list_item_group),
    MEDIATED(TRUTH, is_as_requested), MEDIATED(TRUTH, is_in_force_at_once),
    MEDIATED(TRUTH, lacks_consent),
};
static const struct suit_object_schema mediation_group =
    DRAFT_GROUP(mediation_facts, mediation_fact_list);

enum gz_err mediation_draft_write(const struct case_with_defendants *c,
                                  const struct mediation_statement *m, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(wiped_buf_fini) struct buf    orders = {0};
    const json_t                       *elements = c->decoded.filing.elements;
    TRY(decision_orders_write(c, &m->prepared.part, &orders));
    struct mediation_facts facts = {
        .claimed = draft_sanitise_sentences(&pool, json_member_str(elements, "claims_text")),
        .story = draft_sanitise_sentences(&pool, json_member_str(elements, "facts_text")),
        .orders = buf_bytes(&orders),
        .is_as_requested = m->is_as_requested,
        .is_in_force_at_once = m->is_in_force_at_once,
        .lacks_consent = m->lacks_consent};
    POOL_EACH(one, m->prepared.part.liable) {
        const struct draft_list_item party = {.what =
                                                  draft_party_label(&pool, c, one->party_number)};
        const bool                   has_accepted =
            m->is_as_requested && party_has_accepted_settlement(&c->decoded, one->party_number);
        if (one->liability != LIABLE_NONE && !has_accepted)
            DRAFT_APPEND(&pool, facts.unconfirmed, &party);
    }
    TRY(pool_check_for_failed_allocation(&pool));
    return decision_draft_write_docx(
        c, &(struct decision_draft){"forms/mediation", &mediation_group, .facts = &facts}, out);
}
