"""The scripts in .ci, and which program the Makefile takes."""

import shutil
import subprocess
from pathlib import Path

import pytest

import junit

ROOT = Path(__file__).resolve().parents[2]


def run(*command: object, **options: object):
    return subprocess.run(command, capture_output=True, text=True, timeout=600, check=False, **options)


@pytest.mark.parametrize("has_libraries", [True, False])
def test_without_apt_missing_libraries_are_named(tmp_path, has_libraries):
    for name in "bash", "dirname", "git", "pkg-config", "swift":
        (tmp_path / name).symlink_to(shutil.which(name))
    environment = {"PATH": str(tmp_path), "HOME": str(tmp_path)}
    if not has_libraries:
        environment["PKG_CONFIG_LIBDIR"] = str(tmp_path)
    done = run(ROOT / ".ci/setup", "strace", env=environment)
    assert done.returncode == (0 if has_libraries else 1), done.stderr
    assert ("sqlite3 (Debian: libsqlite3-dev)" in done.stderr) != has_libraries
    assert ("strace" in done.stdout) == has_libraries


def test_an_import_of_an_indirect_dependency_is_found(tmp_path):
    sources = {"A": "", "B": "import A\nimport Foundation\n", "C": "import B\n@testable package import struct A.T\n"}
    for name, text in sources.items():
        (tmp_path / "Sources" / name).mkdir(parents=True)
        (tmp_path / "Sources" / name / "File.swift").write_text(text)
    (tmp_path / "Package.swift").write_text(
        """// swift-tools-version: 6.2
        import PackageDescription
        let package = Package(name: "p", targets: [
          .target(name: "A"), .target(name: "B", dependencies: ["A"]), .target(name: "C", dependencies: ["B"])])"""
    )
    done = run(ROOT / ".ci/check-imports", tmp_path)
    assert done.returncode == 1
    assert done.stderr == "Sources/C/File.swift imports A, which is no dependency of C in Package.swift\n"


@pytest.fixture
def after_make_run(tmp_path, monkeypatch):
    """A checkout with the debug build in bin/."""
    for name in "MAKEFLAGS", "MAKELEVEL", "STONEPOT":
        monkeypatch.delenv(name, raising=False)
    shutil.copy(ROOT / "Makefile", tmp_path)
    (tmp_path / "bin/debug").mkdir(parents=True)
    (tmp_path / "bin/debug/stonepot").touch(0o755)
    (tmp_path / "bin/stonepot").symlink_to("debug/stonepot")
    monkeypatch.chdir(tmp_path)


def builds(target: str) -> list[str]:
    return [line.split()[1] for line in run("make", "--dry-run", target).stdout.splitlines() if ".ci/build" in line]


@pytest.mark.usefixtures("after_make_run")
def test_only_make_run_takes_the_debug_build_and_only_until_there_is_another():
    assert builds("run") == ["debug"]
    for target in "run-network", "cluster", "demo", "drill", "drills", "bench", "bench-aged", "package", "install":
        assert set(builds(target)) == {"release"}, target
    Path("bin/swift-backtrace").touch()
    assert builds("run") == ["release"]


@pytest.mark.usefixtures("after_make_run")
def test_make_run_goes_back_to_the_debug_build_and_stays_there():
    for path in ".ci/setup", ".ci/page-list", ".ci/build", "scratch/debug/stonepot", "bin/swift-backtrace":
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text("#!/bin/sh\necho $0 $1\n")
        Path(path).chmod(0o755)
    Path("bin/stonepot").unlink()
    shutil.copy(".ci/build", "bin/stonepot")
    assert "make run BUILD=debug" in run("make", "run").stdout
    assert ".ci/build debug" in run("make", "run", "BUILD=debug", "SCRATCH=scratch").stdout
    assert Path("bin/stonepot").is_symlink()
    assert builds("run") == ["debug"]
    assert "BUILD must be debug or release" in run("make", "run", "BUILD=fast").stderr


def test_a_folder_without_swift_tests_is_refused_with_the_choices():
    done = run(ROOT / ".ci/test-swift", "Tests/Restaurant/Order")
    assert done.returncode == 64
    assert "Tests/Restaurant/OrderingTests" in done.stderr


@pytest.mark.usefixtures("after_make_run")
def test_a_local_cluster_builds_the_optimized_program_first():
    Path("cluster").mkdir()
    shutil.copy(ROOT / "cluster/local", "cluster")
    Path("Makefile").write_text("server:\n\t@echo optimizing; false\n")
    done = run("cluster/local", "up")
    assert done.returncode != 0
    assert "optimizing" in done.stderr


@pytest.mark.parametrize(
    ("report", "has_passed", "summary"),
    [
        (None, True, "1 passed, 0 failed"),
        ("<testsuite><testcase", False, "failed: job\n0 passed, 1 failed"),
        ('<testsuite><testcase name="a"/></testsuite>', False, "failed: job\n1 passed, 1 failed"),
        ('<testsuite><testcase name="a"><error/></testcase></testsuite>', False, "failed: a\n0 passed, 1 failed"),
        ('<s><testcase name="a"><skipped>why</skipped></testcase></s>', True, "skipped: a: why\n0 passed, 0 failed"),
    ],
)
def test_the_summary_names_skipped_tests_and_counts_a_crash(tmp_path, report, has_passed, summary):
    path = tmp_path / "job.xml"
    if report:
        path.write_text(report)
    junit.record_exit_status(path, has_passed)
    assert junit.summary(junit.read(path)) == summary
