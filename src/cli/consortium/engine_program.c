#include "cli/consortium/engine_program.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "process/process.h"

static const char usage[] =
    "usage: guzheng engine start --home 节点目录/engine\n"
    "       guzheng engine version\n"
    "  运行随本软件安装的共识引擎 CometBFT，参数原样传给它。请先启动节点 (guzheng node)。\n"
    "退出码：0 正常结束，1 引擎缺失或出错，2 参数错误\n";

/* Looks for CometBFT relative to this executable: in an installation, in a build folder, and beside
 * the executable. */
static bool find_cometbft_executable(char path[PATH_MAX])
{
    static const char *const places[] = {"../lib/guzheng/cometbft", "bin/cometbft", "cometbft"};
    char                     folder[PATH_MAX] = "";
    if (readlink("/proc/self/exe", folder, sizeof folder - 1) > 0) *strrchr(folder, '/') = 0;
    for (size_t i = 0; i < COUNT_OF(places); i++)
        if (path_join(folder, places[i], path, PATH_MAX) == GZ_OK && access(path, X_OK) == 0)
            return true;
    fputs("guzheng: 缺少共识引擎：请重新安装软件包，或在源码目录中执行 make cometbft\n", stderr);
    return false;
}

enum gz_err engine_program_init(const char *home)
{
    char path[PATH_MAX];
    int  status = 0;
    if (!find_cometbft_executable(path)) return GZ_MISSING;
    const pid_t child = fork();
    if (child == 0) {
        (void)dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDOUT_FILENO);
        (void)execl(path, path, "init", "--home", home, NULL);
        perror(path);
        _exit(PROCESS_FAILED);
    }
    return child > 0 && waitpid(child, &status, 0) == child && status == 0 ? GZ_OK : GZ_IO;
}

int command_engine(int argc, char **argv)
{
    static char path[PATH_MAX];
    if (argc > 1 && strcmp(argv[1], "--help") == 0) return fputs(usage, stdout) < 0;
    if (argc < 2 || argv[1][0] == '-') return print_usage_and_fail(usage);
    if (!find_cometbft_executable(path)) return PROCESS_FAILED;
    argv[0] = path;
    (void)execv(path, argv);
    perror(path);
    return PROCESS_FAILED;
}
