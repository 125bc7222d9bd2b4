/* Memory and processor alarms, from an invented /proc and cgroup tree and an invented clock. */
#include "host/machine_load_monitor.h"

#include "folder_fixture.h"
#include "host/alarm.h"
#include "metric_fixture.h"

enum { STEP_S = 10, MINUTE_STEPS = 60 / STEP_S, MIB = 1024 * 1024 };

static struct load_monitor watch;
static int64_t             now_ms;
static long long           busy_ticks, idle_ticks;

[[gnu::format(printf, 2, 3)]] static void put_file(const char *name, const char *format, ...)
{
    char parent[512];
    (void)snprintf(parent, sizeof parent, "%s", in_folder(name));
    *strrchr(parent, '/') = 0;
    if (!exists(parent)) assert_ok(folder_make(parent, 0700));
    FILE   *f = fopen(in_folder(name), "we");
    va_list values;
    assert_non_null(f);
    va_start(values, format);
    (void)vfprintf(f, format, values);
    va_end(values);
    assert_int_equal(fclose(f), 0);
}

static void put_memory(int used_percent)
{
    put_file("proc/meminfo", "MemTotal:       10000000 kB\nMemFree: 1 kB\nMemAvailable:    %d kB\n",
             (100 - used_percent) * 100000);
}

/* The process may run on processor 1 of three. The other two are always idle. */
static void take_step(int busy_percent)
{
    busy_ticks += (long long)busy_percent * STEP_S;
    idle_ticks += (100LL - busy_percent) * STEP_S;
    now_ms += STEP_S * 1000LL;
    const long long all = busy_ticks + idle_ticks;
    put_file("proc/stat",
             "cpu  %lld 0 0 %lld 0 0 0 0 0 0\ncpu0 0 0 0 %lld 0 0 0 0 0 0\n"
             "cpu1 %lld %lld 0 0 0 0 0 0 0 0\ncpu2 0 0 0 %lld 0 0 0 0 0 0\nintr 5\n",
             busy_ticks, idle_ticks + 2 * all, all, busy_ticks, idle_ticks, all);
    load_monitor_poll(&watch, folder, now_ms);
}

static void pass_minutes(int minutes, int busy_percent)
{
    for (int i = 0; i < minutes * MINUTE_STEPS; i++) take_step(busy_percent);
}

static int machine_set_up(void **state)
{
    if (folder_set_up(state) != 0) return 1;
    watch = (struct load_monitor){0};
    put_memory(20);
    put_file("proc/self/status", "VmRSS:\t    2048 kB\nCpus_allowed_list:\t1,4-7\n");
    return unsetenv("GUZHENG_NO_LOAD_ALARMS");
}

static void an_import_raises_nothing_and_a_lasting_load_does(void **)
{
    pass_minutes(90, 100);
    assert_true(metrics_have("cpu_used_ratio 1.000000\n"));
    pass_minutes(5, 10);
    assert_int_equal(alarm_get_transition_counts(ALARM_CPU_BUSY).raised, 0);
    pass_minutes(20, 85); /* The dip did not restart the wait. */
    assert_int_equal(alarm_cause_of(ALARM_CPU_BUSY), ALARM_YELLOW);
    pass_minutes(115, 99);
    assert_int_equal(alarm_cause_of(ALARM_CPU_BUSY), ALARM_ORANGE);
    take_step(30);
    alarm_end_resolved_alarms(0);
    assert_int_equal(alarm_get_transition_counts(ALARM_CPU_BUSY).ended, 1);
}

static void low_memory_must_last_and_ends_by_itself(void **)
{
    put_memory(96);
    pass_minutes(8, 0);
    now_ms += 100 * 1000LL; /* The process was frozen, which proves nothing. */
    take_step(0);
    assert_int_equal(alarm_cause_of(ALARM_MEMORY_LOW), ALARM_NONE);
    pass_minutes(10, 0);
    assert_int_equal(alarm_cause_of(ALARM_MEMORY_LOW), ALARM_RED);
    put_memory(50);
    take_step(0);
    assert_int_equal(alarm_cause_of(ALARM_MEMORY_LOW), ALARM_NONE);
    assert_true(metrics_have("memory_resident_bytes 2097152\n"));
}

static void a_shared_machine_has_only_the_metrics(void **)
{
    assert_int_equal(setenv("GUZHENG_NO_LOAD_ALARMS", "1", 1), 0);
    put_memory(99);
    pass_minutes(15, 0);
    assert_true(metrics_have("memory_used_ratio 0.990000\n"));
    assert_int_equal(alarm_cause_of(ALARM_MEMORY_LOW), ALARM_NONE);
}

static void the_tightest_limit_of_cgroup_v2_counts(void **)
{
    put_file("proc/self/cgroup", "0::/a.slice/b.service\n");
    put_file("proc/self/mountinfo", "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n"
                                    "2 1 0:26 / /cg rw shared:9 - cgroup2 cgroup2 rw,nsdelegate\n");
    put_file("cg/a.slice/b.service/memory.max", "max\n");
    put_file("cg/a.slice/b.service/cpu.max", "max 100000\n");
    put_file("cg/a.slice/memory.max", "%d\n", 400 * MIB);
    put_file("cg/a.slice/memory.high", "%d\n", 100 * MIB);
    put_file("cg/a.slice/memory.current", "%d\n", 100 * MIB);
    put_file("cg/a.slice/memory.stat", "inactive_file %d\nactive_file %d\n", 30 * MIB, 10 * MIB);
    put_file("cg/a.slice/cpu.max", "50000 100000\n");
    put_file("cg/a.slice/cpu.stat", "usage_usec 1000000\n");
    take_step(45);
    assert_false(metrics_have("cpu_used_ratio"));
    put_file("cg/a.slice/cpu.stat", "usage_usec 5500000\n");
    take_step(45);
    assert_true(metrics_have("cpu_used_ratio 0.900000\n"));
    assert_true(metrics_have("memory_used_ratio 0.600000\n"));
    assert_true(metrics_have("memory_available_bytes 41943040\n"));
}

static void a_container_on_cgroup_v1_sees_only_its_own_part(void **)
{
    put_file("proc/self/cgroup",
             "5:cpuset:/\n4:memory:/docker/c1\n3:cpu,cpuacct:/docker/c1\n0::/\n");
    put_file("proc/self/mountinfo",
             "2 1 0:26 / /cg/cpuset rw - cgroup cgroup rw,cpuset\n"
             "3 1 0:27 /docker/c1 /cg/memory rw - cgroup cgroup rw,memory\n"
             "4 1 0:28 /docker/c1 /cg/cpu,cpuacct rw - cgroup cgroup rw,cpu,cpuacct\n");
    put_file("cg/memory/memory.limit_in_bytes", "%d\n", 100 * MIB);
    put_file("cg/memory/memory.usage_in_bytes", "%d\n", 90 * MIB);
    put_file("cg/memory/memory.stat", "inactive_file 1\ntotal_inactive_file %d\n", 20 * MIB);
    put_file("cg/cpu,cpuacct/cpu.cfs_quota_us", "20000\n");
    put_file("cg/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    put_file("cg/cpu,cpuacct/cpuacct.usage", "0\n");
    take_step(10);
    put_file("cg/cpu,cpuacct/cpuacct.usage", "1000000000\n");
    take_step(10);
    assert_true(metrics_have("cpu_used_ratio 0.500000\n"));
    assert_true(metrics_have("memory_used_ratio 0.700000\n"));
    put_file("cg/memory/memory.limit_in_bytes", "9223372036854771712\n");
    put_file("cg/cpu,cpuacct/cpu.cfs_quota_us", "-1\n");
    take_step(10);
    assert_true(metrics_have("cpu_used_ratio 0.100000\n"));
    assert_true(metrics_have("memory_used_ratio 0.200000\n"));
}

static void what_cannot_be_read_is_not_shown(void **)
{
    pass_minutes(1, 50);
    load_monitor_poll(&watch, in_folder("nothing"), now_ms + ALARM_PROBE_MS);
    assert_false(metrics_have("memory_") || metrics_have("cpu_"));
}

#define MACHINE_TEST(name) cmocka_unit_test_setup_teardown(name, machine_set_up, folder_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(an_import_raises_nothing_and_a_lasting_load_does),
        MACHINE_TEST(low_memory_must_last_and_ends_by_itself),
        MACHINE_TEST(a_shared_machine_has_only_the_metrics),
        MACHINE_TEST(the_tightest_limit_of_cgroup_v2_counts),
        MACHINE_TEST(a_container_on_cgroup_v1_sees_only_its_own_part),
        MACHINE_TEST(what_cannot_be_read_is_not_shown),
    };
    RUN_TESTS(tests);
}
