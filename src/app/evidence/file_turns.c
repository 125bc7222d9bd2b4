#include "app/evidence/file_turns.h"

#include <sys/stat.h>

#include "app/record/annotation_target.h"
#include "app/record/check_consent.h"

void file_turns_init(struct file_turns *t)
{
    *t = (struct file_turns){.drawn = 0};
    pthread_mutex_init(&t->lock, NULL);
    pthread_cond_init(&t->ticket_served, NULL);
    pthread_mutex_init(&t->large, NULL);
}

void file_turns_fini(struct file_turns *t)
{
    pthread_mutex_destroy(&t->large);
    pthread_cond_destroy(&t->ticket_served);
    pthread_mutex_destroy(&t->lock);
}

/* This is a ticket lock, which serves threads in order of arrival. A plain mutex would go back to
 * the thread that has just released it. */
struct file_turns *file_turns_take(struct file_turns *t)
{
    if (t == NULL) return NULL;
    pthread_mutex_lock(&t->lock);
    const uint64_t mine = t->drawn++;
    while (t->served != mine) pthread_cond_wait(&t->ticket_served, &t->lock);
    pthread_mutex_unlock(&t->lock);
    return t;
}

void file_turns_give(struct file_turns **t)
{
    if (*t == NULL) return;
    pthread_mutex_lock(&(*t)->lock);
    (*t)->served++;
    pthread_cond_broadcast(&(*t)->ticket_served);
    pthread_mutex_unlock(&(*t)->lock);
}

/* Whether a batch file is small. A missing file counts as small, since it is rejected at once. */
static bool file_is_small(const char *path)
{
    struct stat s;
    return stat(path, &s) != 0 || s.st_size <= FILE_SMALL_MAX;
}

struct file_turns *file_turns_take_large(struct file_turns *t, const char *path)
{
    if (t == NULL || file_is_small(path)) return NULL;
    pthread_mutex_lock(&t->large);
    return t;
}

void file_turns_give_large(struct file_turns **t)
{
    if (*t != NULL) pthread_mutex_unlock(&(*t)->large);
}

static bool rows_depend_on_earlier_rows(const struct mapping *m)
{
    return m->corrects_field >= 0 || bytes_eq(m->kind->name, BYTES_LIT(ANNOTATION_KIND)) ||
           consent_concerns(&(struct intake_item){.kind = m->kind});
}

bool file_may_pass(const struct mapping *m, const char *path)
{
    return (m == NULL || !rows_depend_on_earlier_rows(m)) && file_is_small(path);
}
