#include "api/page_staff.h"

#include "api/person_request.h"
#include "host/turn.h"

void page_staff_init(struct page_staff *s, struct db_pool *pool)
{
    s->pool = pool;
    (void)pthread_mutex_init(&s->turn, NULL);
}

static enum gz_err sign_in_staff(void *ctx, const json_t *request, struct time now,
                                 struct account *who, struct buf *why)
{
    struct page_staff *s = ctx;
    DB_SESSION(db, s->pool);
    struct credentials given = request_credentials(request);
    given.address = request_text(request, "address");
    TURN_TAKE(s->turn);
    return staff_sign_in(db, &given, now, who, why);
}

static enum gz_err get_staff(void *ctx, int64_t id, struct account *who)
{
    struct page_staff *s = ctx;
    DB_SESSION(db, s->pool);
    const enum gz_err e = account_get_id(db, id, who);
    return e == GZ_OK && who->is_disabled ? GZ_MISSING : e;
}

struct page_people page_staff_people(struct page_staff *s)
{
    return (struct page_people){.ctx = s, .sign_in = sign_in_staff, .get = get_staff};
}
