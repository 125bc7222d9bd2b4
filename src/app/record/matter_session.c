#include "app/record/matter_session.h"

#include <string.h>

#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/alarm.h"
#include "host/host.h"

enum { MATTER_RANDOM = 16 };

void matter_session_fini(struct matter_session *m)
{
    wiped_buf_fini(&m->name);
    matter_keys_fini(&m->keys);
    for (size_t i = 0; i < SIDES; i++) vault_ready_fini(&m->sealing.ready[i]);
    hmac_fini(&m->sealing.events);
    *m = (struct matter_session){0};
}

static enum gz_err open_keys(const struct bank *bank, struct db *db, struct matter_session *m)
{
    TRY(matter_keys_get(bank, db, &m->matter, &m->keys));
    for (size_t i = 0; i < SIDES; i++) {
        const enum gz_err state = m->keys.state[i];
        if (state == GZ_OK || state == GZ_ERASED) continue;
        alarm_raise(ALARM_STORE_DAMAGED, "vault", "vault",
                    "no key of this matter side=%s matter=%s: %s", side_name(i), m->matter.handle,
                    err_name(state));
        return state == GZ_MISSING ? GZ_OK : state;
    }
    return GZ_OK;
}

/* Takes the text and a line end off the front of *name. False: it does not begin so. */
static bool take_name_part(struct bytes *name, struct bytes text)
{
    if (name->n <= text.n || name->p[text.n] != '\n' || !bytes_starts(*name, text)) return false;
    *name = bytes_slice(*name, text.n + 1, name->n);
    return true;
}

/* What was not there may have been begun since, under another source or typing. */
bool matter_session_is_of(const struct matter_session *m, const struct intake_item *item)
{
    struct bytes name = buf_bytes(&m->name);
    return m->choice.is_stored && !m->choice.is_parted && take_name_part(&name, item->source) &&
           take_name_part(&name, item->matter) && bytes_eq(name, matter_choice_number(item));
}

enum gz_err matter_session_find(const struct bank *bank, struct db *db,
                                const struct intake_item *item, struct matter_session *m)
{
    DEFER(matter_session_fini) struct matter_session found = {0};
    assert(m->added == 0);
    TRY(buf_add(&found.name, item->source));
    TRY(buf_add_byte(&found.name, '\n'));
    TRY(buf_add(&found.name, item->matter));
    TRY(buf_add_byte(&found.name, '\n'));
    TRY(buf_add(&found.name, matter_choice_number(item)));
    TRY(matter_choose(bank, db, item, &found.choice, &found.matter));
    if (found.choice.is_stored) TRY(open_keys(bank, db, &found));
    matter_session_fini(m);
    *m = found;
    found = (struct matter_session){0};
    return GZ_OK;
}

enum gz_err matter_session_complete(const struct bank *bank, struct db *db,
                                    struct matter_session *m)
{
    uint8_t random[MATTER_RANDOM];
    if (m->choice.is_stored) return matter_keys_complete(bank, db, &m->matter, &m->keys);
    random_bytes(random, sizeof random);
    base64_encode(BASE64_URL_BARE, BYTES_OF(random), m->matter.handle);
    TRY(matter_keys_make(bank, db, m->choice.reference, &m->matter, &m->keys));
    m->choice.is_stored = true;
    m->choice.name.matter_id = m->matter.id;
    return m->choice.has_name ? loan_name_add(db, &m->choice.name) : GZ_OK;
}

void matter_session_merge(struct matter_session *m, struct matter_session *other)
{
    const struct buf name = m->name;
    assert(m->matter.id == other->matter.id && other->added == 0);
    m->name = other->name;
    m->choice = other->choice;
    other->name = name;
    matter_session_fini(other);
}

enum gz_err matter_session_keep(struct db *db, struct matter_session *m)
{
    if (m->added == 0) return GZ_OK;
    TRY(matter_advance(db, &m->matter, m->added, m->sealing.last));
    m->added = 0;
    return GZ_OK;
}
