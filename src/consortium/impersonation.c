#include "consortium/impersonation.h"

#include <unistd.h>

#include "host/alarm.h"
#include "host/file.h"
#include "log/misconduct.h"
#include "log/sent_journal.h"

enum { PATH_SIZE = 1024, FILE_MODE = 0600 };

bool impersonation_has_stopped(const struct impersonation *o)
{
    char path[PATH_SIZE];
    return path_join(o->folder, "stopped", path, sizeof path) == GZ_OK && access(path, F_OK) == 0;
}

static enum gz_err keep(const struct impersonation *o, uint64_t seq)
{
    DEFER(buf_fini) struct buf wire = {0};
    uint64_t                   first = 0;
    TRY(chain_submission(o->chain, o->org, seq, &first, &wire));
    const struct misconduct_part part = {"submission", buf_bytes(&wire)};
    return misconduct_keep_proof(o->folder, "own-name", &part, 1);
}

static enum gz_err stop(const struct impersonation *o, uint64_t seq)
{
    char path[PATH_SIZE];
    alarm_raise(
        ALARM_KEY_MISUSED, "", "own-name",
        "an entry in our own name that we did not send seq=%llu: nothing is cosigned any more",
        (unsigned long long)seq);
    if (keep(o, seq) != GZ_OK)
        alarm_raise(ALARM_EVIDENCE_NOT_KEPT, "", "own-name", "evidence not kept");
    TRY(path_join(o->folder, "stopped", path, sizeof path));
    return file_replace(path, BYTES_LIT("own-name\n"), FILE_MODE);
}

struct known {
    char                       disowned_path[PATH_SIZE];
    struct sent_journal_search submitted, disowned; /* disowned: before this check */
    bool                       has_disowned;
};
static void known_fini(struct known *k)
{
    sent_journal_search_fini(&k->submitted);
    sent_journal_search_fini(&k->disowned);
}

/* Whether the file was lost and the sender has yet to rebuild it. It would otherwise list at least
 * the earlier submissions, unless those were disowned. */
static bool is_lost(const struct impersonation *o, const struct known *k, uint64_t seq)
{
    return o->submitted != NULL && sent_journal_length(o->submitted) == 0 &&
           seq - 1 > sent_journal_length(k->disowned_path) / (2 * HASH_SIZE + 1);
}

/* It stops before it is disowned: whatever dies in between, it is found again. */
static enum gz_err check_one(const struct impersonation *o, struct known *k, uint64_t seq,
                             const struct hash *body)
{
    const bool is_awaited = sent_journal_is_awaited(o->submitted) || is_lost(o, k, seq);
    bool       is_known = false;
    TRY(sent_journal_has(&k->submitted, body, &is_known));
    if (!is_known && k->has_disowned) TRY(sent_journal_has(&k->disowned, body, &is_known));
    if (is_known) return GZ_OK;
    if (is_awaited) return GZ_MISSING;
    if (!impersonation_has_stopped(o)) TRY(stop(o, seq));
    return sent_journal_note(k->disowned_path, body);
}

enum gz_err impersonation_check(struct impersonation *o, uint64_t size)
{
    DEFER(known_fini)
    struct known k = {.submitted.path = o->submitted, .disowned.path = k.disowned_path};
    TRY(path_join(o->folder, "disowned", k.disowned_path, PATH_SIZE));
    k.disowned.limit = sent_journal_length(k.disowned_path);
    k.has_disowned = k.disowned.limit > 0;
    while (o->checked < size) {
        struct chain_entry e;
        struct hash        body;
        uint64_t           first = 0;
        uint32_t           count = 0;
        TRY(chain_entry(o->chain, o->checked, &e));
        TRY(chain_find(o->chain, e.org, e.submission_seq, &body, &first, &count));
        if (bytes_eq(e.org, o->org)) TRY(check_one(o, &k, e.submission_seq, &body));
        o->checked = first + count;
    }
    return GZ_OK;
}
