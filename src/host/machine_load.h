/* Measures the use of memory and processor time against the limits that apply to this process. A
 * limit is the machine's own, or that of the process's cgroup or one of its ancestors (cgroup v1 or
 * v2). */
#pragma once
#include <stddef.h>
#include <stdint.h>

/* The most CPU quotas to track. Further quotas, nearer to the root cgroup, are ignored. */
enum { MACHINE_QUOTAS_MAX = 8 };

struct machine_load {
    /* The used share of memory (parts per million) and the free bytes, each under the tightest
     * machine or cgroup limit; -1 if unknown. The file cache counts as free, because the kernel
     * releases it on demand. */
    int64_t  memory_used_ppm, memory_available_bytes;
    /* This process's resident memory; -1 if unknown. */
    int64_t  resident_bytes;
    /* The clock ticks since boot of the processors that this process may run on. Time stolen by a
     * hypervisor counts as busy. Time used by low-priority (nice) tasks does not, because they
     * yield. */
    uint64_t busy_ticks, all_ticks;
    size_t   quotas_n;
    struct cpu_quota {
        uint64_t quota_us, period_us; /* The cgroup may use quota_us in each period_us. */
        uint64_t used_us;             /* The CPU time used since the cgroup was created. */
    } quotas[MACHINE_QUOTAS_MAX];
};
/* Measures the current memory and CPU use. `root` is prefixed to /proc and the cgroup mounts, and
 * is "" for this machine. Whatever cannot be read is left out silently. */
void    machine_load_read(const char *root, struct machine_load *out);
/* Returns the CPU use between two readings in parts per million, or -1 if it is unknown. The result
 * is the highest of the processors' busy share and the used share of each cgroup quota. */
int64_t machine_load_compute_cpu_ppm(const struct machine_load *before,
                                     const struct machine_load *now, int64_t elapsed_ms);
