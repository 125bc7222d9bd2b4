/* Lets a test hold back a job of guzheng_for_tests. GUZHENG_TEST_PAUSES names a folder. While that
 * has a file "import" or "screening", the job finds no work, as if it had a long backlog. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "app/litigation/import/import_writer.h"
#include "store/litigation/pre_suit_screening_queue.h"

#define WRAPPED(name)                                                                              \
    typeof(name) real_##name __asm__("__real_" #name), hooked_##name __asm__("__wrap_" #name)
WRAPPED(screening_queue_list_due);
WRAPPED(import_writer_run);

static bool is_paused(const char *job)
{
    const char *folder = getenv("GUZHENG_TEST_PAUSES");
    char        path[4096];
    if (folder == NULL) return false;
    (void)snprintf(path, sizeof path, "%s/%s", folder, job);
    return access(path, F_OK) == 0;
}

enum gz_err hooked_import_writer_run(const struct litigation_context *l,
                                     struct routine_shelf *shelf, int64_t id,
                                     const _Atomic bool *is_ending)
{
    return is_paused("import") ? GZ_BUSY : real_import_writer_run(l, shelf, id, is_ending);
}

enum gz_err hooked_screening_queue_list_due(struct db *db, int64_t until_ms,
                                            struct loan_due_for_screening *list, size_t max,
                                            size_t *n)
{
    *n = 0;
    if (is_paused("screening")) return GZ_OK;
    return real_screening_queue_list_due(db, until_ms, list, max, n);
}
