#include "app/litigation/history/acts/loan_sources.h"

#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "host/json_ref.h"
#include "store/evidence/matter.h"

/* Sets *out to a new reference to the loan's newest suit, if that can be read. */
static enum gz_err read_newest_draft(const struct litigation_context *l, int64_t loan_id,
                                     struct loaded_suit *already_loaded, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit other = loaded_suit_init(l->bank, l->db, &s);
    json_t                                    *suit = NULL;
    enum gz_err                                e = suit_get_newest_of_loan(l->db, loan_id, &s);
    if (e == GZ_OK)
        e = loaded_suit_get_json(
            loaded_suit_is_same_version(already_loaded, &s) ? already_loaded : &other, &suit);
    if (e == GZ_OK) *out = json_incref(suit);
    return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
}

enum gz_err liable_parties_read(const struct litigation_context *l, const struct loan_facts *f,
                                struct loaded_suit *already_loaded, struct loan_obligations *out)
{
    DEFER(json_unref) json_t *edits = NULL, *collected = NULL, *draft = NULL;
    TRY(suit_manual_edits_read(l->bank, l->db, f->matter_id, &edits));
    TRY(loan_collected_data_read(l, f, &collected));
    TRY(read_newest_draft(l, f->matter_id, already_loaded, &draft));
    return suit_compose_obligations(f, l->settings, collected,
                                    (struct suit_staff_input){.edits = edits, .draft = draft}, out);
}

enum gz_err loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_facts *out)
{
    struct matter m;
    TRY(matter_get_id(l->db, loan_id, &m));
    return loan_facts_read_without_size_limit(l->bank, l->db, bytes_str(m.handle), out);
}
