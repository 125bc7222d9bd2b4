#include "host/machine_load.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "compliance/metric_alarm_thresholds.h"

enum { LINE_SIZE = 2048, KIB = 1024, MILLION = 1000 * 1000 };
/* Stands for a number that could not be read, and for the kernel's "max" and -1, which mean no
 * limit. */
#define UNKNOWN UINT64_MAX

/* --- reading the text files in /proc and the cgroup folders ----------------------------------- */

static FILE *open_kernel_file(const char *folder, const char *name)
{
    char path[PATH_MAX];
    return snprintf(path, sizeof path, "%s/%s", folder, name) < PATH_MAX ? fopen(path, "re") : NULL;
}

static void close_kernel_file(FILE **f)
{
    if (*f != NULL) (void)fclose(*f);
}

/* Returns the rest of the first line that begins with `key`, without leading blanks, or "". */
static char *read_kernel_file_value(const char *folder, const char *name, const char *key,
                                    char line[LINE_SIZE])
{
    DEFER(close_kernel_file) FILE *f = open_kernel_file(folder, name);
    const size_t                   n = strlen(key);
    while (f != NULL && fgets(line, LINE_SIZE, f) != NULL)
        if (strncmp(line, key, n) == 0) return line + n + strspn(line + n, " \t");
    line[0] = 0;
    return line;
}

/* Reads the number at *text, and moves *text past it and the character that follows. */
static uint64_t consume_decimal_number(char **text)
{
    if (**text < '0' || **text > '9') return UNKNOWN;
    const uint64_t n = strtoull(*text, text, 10);
    *text += **text != 0;
    return n;
}

static uint64_t read_kernel_file_number(const char *folder, const char *file_name, const char *key)
{
    char  line[LINE_SIZE];
    char *text = read_kernel_file_value(folder, file_name, key, line);
    return consume_decimal_number(&text);
}

/* --- finding the cgroup of this process ------------------------------------------------------- */

struct cgroup {
    bool   is_v1;
    size_t mount_n; /* The length of the mount point at the start of the cgroup's folder path. */
    char   folder[PATH_MAX];
};

static bool list_has_cgroup_controller(const char *list, const char *controller)
{
    const size_t n = strlen(controller);
    for (const char *at = list; (at = strstr(at, controller)) != NULL; at += n)
        if ((at == list || at[-1] == ',') && (at[n] == 0 || at[n] == ',')) return true;
    return false;
}

/* Finds this process's cgroup for `controller` in /proc/self/cgroup, whose lines read
 * "ID:CONTROLLERS:PATH". A controller that no cgroup v1 hierarchy lists belongs to v2. */
static bool read_cgroup_path(const char *root, const char *controller, bool *is_v1,
                             char path[LINE_SIZE])
{
    DEFER(close_kernel_file) FILE *f = open_kernel_file(root, "proc/self/cgroup");
    char                           line[LINE_SIZE];
    path[0] = 0;
    *is_v1 = false;
    while (f != NULL && !*is_v1 && fgets(line, sizeof line, f) != NULL) {
        char *rest = line;
        (void)strsep(&rest, ":");
        const char *controllers = strsep(&rest, ":");
        if (rest == NULL) continue;
        *is_v1 = list_has_cgroup_controller(controllers, controller);
        if (*is_v1 || controllers[0] == 0)
            (void)snprintf(path, LINE_SIZE, "%s", strsep(&rest, "\n"));
    }
    return path[0] != 0;
}

/* Finds the folder of this process's cgroup for `controller`. A container may mount only its own
 * part of the hierarchy, so the root of the mount is taken into account. */
static bool find_cgroup(const char *root, const char *controller, struct cgroup *out)
{
    DEFER(close_kernel_file) FILE *f = open_kernel_file(root, "proc/self/mountinfo");
    char path[LINE_SIZE], line[LINE_SIZE], top[512], mount[512], type[16], options[256];
    if (f == NULL || !read_cgroup_path(root, controller, &out->is_v1, path)) return false;
    while (fgets(line, sizeof line, f) != NULL) {
        const char *tail = strstr(line, " - cgroup");
        if (tail == NULL || sscanf(line, "%*s %*s %*s %511s %511s", top, mount) != 2 ||
            sscanf(tail, " - %15s %*s %255s", type, options) != 2)
            continue;
        if (out->is_v1 ? !list_has_cgroup_controller(options, controller)
                       : strcmp(type, "cgroup2") != 0)
            continue;
        const size_t top_n = strcmp(top, "/") == 0 ? 0 : strlen(top);
        const char  *below = strncmp(path, top, top_n) == 0 ? path + top_n : "";
        out->mount_n = strlen(root) + strlen(mount);
        return snprintf(out->folder, sizeof out->folder, "%s%s%s", root, mount,
                        strcmp(below, "/") == 0 ? "" : below) < PATH_MAX;
    }
    return false;
}

static bool move_to_parent_cgroup(struct cgroup *g)
{
    char *slash = strrchr(g->folder + g->mount_n, '/');
    if (slash != NULL) *slash = 0;
    return slash != NULL;
}

/* --- measuring memory use --------------------------------------------------------------------- */

static void apply_memory_limit_if_tighter(uint64_t limit, uint64_t used, struct machine_load *load)
{
    if (used > limit) used = limit;
    const int64_t ppm = metric_share_ppm(used, limit), available = (int64_t)(limit - used);
    if (ppm > load->memory_used_ppm) load->memory_used_ppm = ppm;
    if (load->memory_available_bytes < 0 || available < load->memory_available_bytes)
        load->memory_available_bytes = available;
}

static const struct cgroup_memory_file_names {
    /* `limits` and `usage` are file names in a cgroup's folder. `cache_stat_keys` are keys in its
     * memory.stat. */
    const char *limits[2], *usage, *cache_stat_keys[3];
} memory_v1 = {{"memory.limit_in_bytes"},
               "memory.usage_in_bytes",
               {"total_active_file ", "total_inactive_file "}},
  memory_v2 = {{"memory.max", "memory.high"},
               "memory.current",
               {"active_file ", "inactive_file ", "slab_reclaimable "}};

static void read_cgroup_memory(const struct cgroup *g, struct machine_load *load)
{
    const struct cgroup_memory_file_names *files = g->is_v1 ? &memory_v1 : &memory_v2;
    uint64_t                               limit = UNKNOWN;
    for (size_t i = 0; i < COUNT_OF(files->limits) && files->limits[i] != NULL; i++) {
        const uint64_t bytes = read_kernel_file_number(g->folder, files->limits[i], "");
        if (bytes < limit) limit = bytes;
    }
    /* Without a memory limit, cgroup v1 reports nearly INT64_MAX. */
    if (limit > INT64_MAX / 2) return;
    uint64_t used = read_kernel_file_number(g->folder, files->usage, "");
    if (used == UNKNOWN) return;
    for (size_t i = 0; i < COUNT_OF(files->cache_stat_keys) && files->cache_stat_keys[i] != NULL;
         i++) {
        const uint64_t cache =
            read_kernel_file_number(g->folder, "memory.stat", files->cache_stat_keys[i]);
        if (cache != UNKNOWN) used -= cache < used ? cache : used;
    }
    apply_memory_limit_if_tighter(limit, used, load);
}

static void read_memory_load(const char *root, struct machine_load *load)
{
    const uint64_t total_kib = read_kernel_file_number(root, "proc/meminfo", "MemTotal:");
    const uint64_t available_kib = read_kernel_file_number(root, "proc/meminfo", "MemAvailable:");
    const uint64_t resident_kib = read_kernel_file_number(root, "proc/self/status", "VmRSS:");
    struct cgroup  g;
    if (resident_kib != UNKNOWN) load->resident_bytes = (int64_t)resident_kib * KIB;
    if (total_kib != UNKNOWN && available_kib <= total_kib)
        apply_memory_limit_if_tighter(total_kib * KIB, (total_kib - available_kib) * KIB, load);
    for (bool more = find_cgroup(root, "memory", &g); more; more = move_to_parent_cgroup(&g))
        read_cgroup_memory(&g, load);
}

/* --- measuring CPU use ------------------------------------------------------------------------ */

/* Returns true if `processor` is in a CPU list such as "0-3,8". */
static bool cpu_list_contains(char *list, uint64_t processor)
{
    for (uint64_t first; (first = consume_decimal_number(&list)) != UNKNOWN;) {
        const uint64_t last = list[-1] == '-' ? consume_decimal_number(&list) : first;
        if (processor >= first && processor <= last) return true;
    }
    return false;
}

static void add_proc_stat_ticks(char *columns, struct machine_load *load)
{
    /* Which columns of /proc/stat count as busy time: the columns are user, nice, system, idle,
     * iowait, irq, softirq and steal. */
    static const bool is_busy[] = {true, false, true, false, false, true, true, true};
    for (size_t i = 0; i < COUNT_OF(is_busy); i++) {
        const uint64_t ticks = consume_decimal_number(&columns);
        if (ticks == UNKNOWN) return;
        load->all_ticks += ticks;
        if (is_busy[i]) load->busy_ticks += ticks;
    }
}

/* Sums the clock ticks of the processors that this process may run on. If /proc/stat lists none of
 * them, as when lxcfs renumbers a container's processors, the total of all processors is used. */
static void read_processor_ticks(const char *root, struct machine_load *load)
{
    DEFER(close_kernel_file) FILE *f = open_kernel_file(root, "proc/stat");
    char                           status[LINE_SIZE], line[LINE_SIZE];
    char *allowed = read_kernel_file_value(root, "proc/self/status", "Cpus_allowed_list:", status);
    while (f != NULL && fgets(line, sizeof line, f) != NULL && strncmp(line, "cpu", 3) == 0) {
        char *columns = line + 3;
        if (cpu_list_contains(allowed, consume_decimal_number(&columns)))
            add_proc_stat_ticks(columns, load);
    }
    if (load->all_ticks == 0)
        add_proc_stat_ticks(read_kernel_file_value(root, "proc/stat", "cpu ", line), load);
}

static struct cpu_quota read_cgroup_v2_cpu_quota(const struct cgroup *g)
{
    char             line[LINE_SIZE];
    char            *text = read_kernel_file_value(g->folder, "cpu.max", "", line);
    struct cpu_quota q = {.quota_us = consume_decimal_number(&text)};
    if (q.quota_us == UNKNOWN) return q;
    q.period_us = consume_decimal_number(&text);
    q.used_us = read_kernel_file_number(g->folder, "cpu.stat", "usage_usec ");
    return q;
}

/* Reads a CPU quota under cgroup v1. The usage comes from `cpuacct_cgroup`, the cgroup of the
 * cpuacct controller, which may have its own mount. */
static struct cpu_quota read_cgroup_v1_cpu_quota(const struct cgroup *g,
                                                 const struct cgroup *cpuacct_cgroup)
{
    struct cpu_quota q = {.quota_us = read_kernel_file_number(g->folder, "cpu.cfs_quota_us", "")};
    if (q.quota_us == UNKNOWN) return q;
    const bool is_same =
        strcmp(g->folder + g->mount_n, cpuacct_cgroup->folder + cpuacct_cgroup->mount_n) == 0;
    const uint64_t used_ns =
        is_same ? read_kernel_file_number(cpuacct_cgroup->folder, "cpuacct.usage", "") : UNKNOWN;
    q.period_us = read_kernel_file_number(g->folder, "cpu.cfs_period_us", "");
    q.used_us = used_ns == UNKNOWN ? UNKNOWN : used_ns / 1000;
    return q;
}

static void read_cpu_quotas(const char *root, struct machine_load *load)
{
    struct cgroup g, account = {0};
    if (!find_cgroup(root, "cpu", &g) || (g.is_v1 && !find_cgroup(root, "cpuacct", &account)))
        return;
    do {
        const struct cpu_quota q =
            g.is_v1 ? read_cgroup_v1_cpu_quota(&g, &account) : read_cgroup_v2_cpu_quota(&g);
        if (q.quota_us != UNKNOWN && q.period_us != UNKNOWN && q.period_us > 0 &&
            q.used_us != UNKNOWN)
            load->quotas[load->quotas_n++] = q;
        (void)move_to_parent_cgroup(&account);
    } while (load->quotas_n < MACHINE_QUOTAS_MAX && move_to_parent_cgroup(&g));
}

void machine_load_read(const char *root, struct machine_load *out)
{
    *out = (struct machine_load){
        .memory_used_ppm = -1, .memory_available_bytes = -1, .resident_bytes = -1};
    read_memory_load(root, out);
    read_processor_ticks(root, out);
    read_cpu_quotas(root, out);
}

int64_t machine_load_compute_cpu_ppm(const struct machine_load *before,
                                     const struct machine_load *now, int64_t elapsed_ms)
{
    int64_t highest = -1;
    if (before->all_ticks > 0 && now->all_ticks > before->all_ticks &&
        now->busy_ticks >= before->busy_ticks)
        highest = metric_share_ppm(now->busy_ticks - before->busy_ticks,
                                   now->all_ticks - before->all_ticks);
    /* Skips the CPU quotas if their number changed between the two readings, which happens when a
     * quota is set or lifted. */
    for (size_t i = 0; before->quotas_n == now->quotas_n && i < now->quotas_n; i++) {
        const struct cpu_quota *q = &now->quotas[i];
        if (q->used_us < before->quotas[i].used_us) continue;
        const uint64_t allowed_us = (uint64_t)elapsed_ms * 1000 * q->quota_us / q->period_us;
        const int64_t  ppm = metric_share_ppm(q->used_us - before->quotas[i].used_us, allowed_us);
        if (ppm > highest) highest = ppm;
    }
    return highest < MILLION ? highest : MILLION;
}
