#include "app/audit/refused_request_counts.h"

#include "compliance/permission_table.h"
#include "host/client_ip_network.h"

enum { HOUR_S = 3600 };

enum refused_request_grouping { TALLY_STAFF, TALLY_CUSTOMER, TALLY_NETWORK, TALLY_OTHERS };

struct refused_request_counter {
    enum refused_request_grouping kind;
    uint64_t                      network; /* the client network of the first refusal */
    /* A pending audit log entry that counts the repeated refusals for one account or network. */
    struct audit_entry            repeats_entry;
};

void refused_request_counts_fini(struct refused_request_counts_of_hour *t)
{
    buf_fini(&t->counters);
}

static enum gz_err append_audit_entry(struct buf *lines, const struct audit_entry *entry)
{
    return buf_add(lines, (struct bytes){(const uint8_t *)entry, sizeof *entry});
}

enum gz_err refused_request_counts_flush(struct refused_request_counts_of_hour *t,
                                         struct buf                            *audit_entries)
{
    struct refused_request_counter *rows = (void *)t->counters.p;
    for (size_t i = 0; i < t->counters.n / sizeof *rows; i++) {
        if (rows[i].repeats_entry.count > 0)
            TRY(append_audit_entry(audit_entries, &rows[i].repeats_entry));
        rows[i].repeats_entry.count = 0;
    }
    return GZ_OK;
}

enum gz_err refused_request_counts_flush_past_hour(struct refused_request_counts_of_hour *t,
                                                   struct time now, struct buf *audit_entries)
{
    if (now.s / HOUR_S == t->hour) return GZ_OK;
    TRY(refused_request_counts_flush(t, audit_entries));
    t->hour = now.s / HOUR_S;
    t->counters.n = 0;
    return GZ_OK;
}

/* Returns a new counter for the group of refused requests that starts with this refusal. */
static struct refused_request_counter new_refusal_counter(const struct audit_entry     *refusal,
                                                          enum refused_request_grouping kind)
{
    struct refused_request_counter row = {kind,
                                          client_ip_network_id(bytes_str(refusal->from)),
                                          {.act = refusal->act,
                                           .listener = refusal->listener,
                                           .route = "",
                                           .result = AUDIT_REPEATED,
                                           .has_count = true}};
    memcpy(row.repeats_entry.from, refusal->from, sizeof row.repeats_entry.from);
    if (kind >= TALLY_NETWORK) return row;
    row.repeats_entry.role = refusal->role;
    memcpy(row.repeats_entry.actor, refusal->actor, sizeof row.repeats_entry.actor);
    memcpy(row.repeats_entry.unit, refusal->unit, sizeof row.repeats_entry.unit);
    return row;
}

/* Finds the counter of refused requests for the same account or network as `wanted`. If there is
 * none, returns NULL and sets *n to the number of existing counters of that kind on that
 * listener. */
static struct refused_request_counter *find_refusal_counter(
    const struct refused_request_counts_of_hour *t, const struct refused_request_counter *wanted,
    size_t *n)
{
    struct refused_request_counter *rows = (void *)t->counters.p;
    *n = 0;
    for (size_t i = 0; i < t->counters.n / sizeof *rows; i++) {
        struct refused_request_counter *row = &rows[i];
        if (row->kind != wanted->kind ||
            strcmp(row->repeats_entry.listener, wanted->repeats_entry.listener) != 0)
            continue;
        if (row->kind == TALLY_NETWORK
                ? row->network == wanted->network
                : strcmp(row->repeats_entry.actor, wanted->repeats_entry.actor) == 0)
            return row;
        ++*n;
    }
    return NULL;
}

/* Counts a refused request in its group. GZ_LIMIT: the refusal would start a new group, but this
 * hour's limit for groups of this kind is reached. */
static enum gz_err count_refusal_in_group(struct refused_request_counts_of_hour *t,
                                          const struct audit_entry              *refusal,
                                          enum refused_request_grouping          kind,
                                          struct buf                            *audit_entries)
{
    const struct refused_request_counter fresh = new_refusal_counter(refusal, kind);
    size_t                               n;
    struct refused_request_counter      *row = find_refusal_counter(t, &fresh, &n);
    if (row != NULL) {
        row->repeats_entry.at = refusal->at;
        row->repeats_entry.count++;
        if (row->network != fresh.network)
            audit_copy_text(BYTES_LIT(AUDIT_FROM_MANY), row->repeats_entry.from,
                            sizeof row->repeats_entry.from);
        return GZ_OK;
    }
    if (kind == TALLY_CUSTOMER && n >= TALLY_CUSTOMERS_MAX) return GZ_LIMIT;
    if (kind == TALLY_NETWORK && n >= TALLY_NETWORKS_MAX) return GZ_LIMIT;
    struct audit_entry first = *refusal;
    first.has_count = true;
    first.count = 1;
    TRY(append_audit_entry(audit_entries, &first));
    return buf_add(&t->counters, (struct bytes){(const uint8_t *)&fresh, sizeof fresh});
}

enum gz_err refused_request_counts_add(struct refused_request_counts_of_hour *t,
                                       const struct audit_entry *refusal, struct buf *audit_entries)
{
    const bool  is_customer = permission_names(ACT_PHONE_READ, refusal->role);
    enum gz_err e = GZ_LIMIT;
    /* Start a new hour of counting only if this refused request is from a later hour, never for an
     * older timestamp. */
    if (refusal->at.s / HOUR_S > t->hour)
        TRY(refused_request_counts_flush_past_hour(t, refusal->at, audit_entries));
    if (refusal->actor[0] != 0)
        e = count_refusal_in_group(t, refusal, is_customer ? TALLY_CUSTOMER : TALLY_STAFF,
                                   audit_entries);
    if (e == GZ_LIMIT) e = count_refusal_in_group(t, refusal, TALLY_NETWORK, audit_entries);
    return e == GZ_LIMIT ? count_refusal_in_group(t, refusal, TALLY_OTHERS, audit_entries) : e;
}
